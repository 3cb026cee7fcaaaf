/** The log of a queue, as somebody dropped, chose or pasted it. It never leaves the page. */
export type GivenLog = { readonly name: string; readonly bytes: Uint8Array };
