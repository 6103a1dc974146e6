export function saveAs(name: string, address: string): void {
  const link = document.createElement("a");
  link.download = name;
  link.href = address;
  link.click();
}

export function saveText(name: string, text: string): void {
  const address = URL.createObjectURL(new Blob([text]));
  saveAs(name, address);
  URL.revokeObjectURL(address);
}

export function toSafeFileName(title: string): string {
  return title.replace(/[^\p{L}\p{N}]+/gu, "-");
}
