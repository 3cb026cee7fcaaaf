export const keepUnitsAttached = (text: string): string => text.replace(/(\d) (µs|ms|s|min|h)\b/g, '$1\u00a0$2');
