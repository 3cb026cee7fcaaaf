/* The trainer's links carry a secret in the fragment, and the trainer's browser and terminal may be projected. */

/** Also matches a link that was appended to another, or percent-encoded on its way. */
const SECRET_PATTERN = /(?:[#/?&]|%23)(lead|notes)(?:=|%3D)([\w-]*)/gi;

/** The secret in a URL, as the fragment that the server gave out. */
export function findSecretFragment(url: string): string | undefined {
  const [match] = url.matchAll(SECRET_PATTERN);
  return match && `#${match[1]!.toLowerCase()}=${match[2]}`;
}

/** For a message that repeats what the user typed. */
export const redactSecrets = (text: string): string => text.replace(SECRET_PATTERN, '#…');
