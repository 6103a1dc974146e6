import { useEffect, useRef, useState } from "preact/hooks";

function sizeOfPage(): { readonly width: number; readonly height: number } {
  const { clientWidth: width, clientHeight: height } = document.documentElement;
  return { width, height };
}

/** Returns the viewport size in px, and re-renders the component when it changes. */
export function useSize(): ReturnType<typeof sizeOfPage> {
  const [size, setSize] = useState(sizeOfPage);
  const frame = useRef(0);
  useEffect(() => {
    const measure = () => {
      cancelAnimationFrame(frame.current);
      frame.current = requestAnimationFrame(() => setSize(sizeOfPage()));
    };
    addEventListener("resize", measure);
    return () => removeEventListener("resize", measure);
  }, []);
  return size;
}
