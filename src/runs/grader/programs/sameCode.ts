import { splitListing } from './listing.ts';

const COMMENTS = /\/\/.*|\/\*[\s\S]*?\*\//g;
/** What `lockstep build` adds to a starter: its types in TypeScript, and its guard in C#. */
const SCAFFOLDING = /import type [^}]*\} from \S+|:\s*(Clients|Request)\b|#if LOCKSTEP|#endif/g;
const OPTIONAL_PUNCTUATION = /;(?=\s*($|\}))|,(?=\s*[)\]}])/gm;

function normalize(listing: string): string {
  // A further file only runs if the first one calls it.
  const code = splitListing(listing)[0]!.lines.join('\n');
  const bare = code.replace(COMMENTS, ' ').replace(SCAFFOLDING, ' ').replace(OPTIONAL_PUNCTUATION, ' ');
  return (bare.replaceAll('"', "'").match(/\w+|\S/g) ?? []).join(' ');
}

/** Whether two programs differ only in their comments, their formatting and what the command adds to a starter. */
export const isSameCode = (first: string, second: string): boolean => normalize(first) === normalize(second);
