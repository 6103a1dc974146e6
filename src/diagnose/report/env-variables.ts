/** `initLimit=10` becomes `ZOO_INIT_LIMIT=10`, and `initLimit` becomes `initLimit (ZOO_INIT_LIMIT)`. */
export function replaceSettingsWithVariables(text: string, variables: Readonly<Record<string, string>> = {}): string {
  return Object.entries(variables).reduce((result, [setting, variable]) => {
    const value = new RegExp(`(?<![\\w.])${setting}=`, "g");
    const bare = new RegExp(`(?<![\\w.=])${setting}(?![\\w=])`);
    if (value.test(result)) return result.replace(value, `${variable}=`);
    return variable.includes("=") ? result : result.replace(bare, `$& (${variable})`);
  }, text);
}
