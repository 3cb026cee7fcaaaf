const ENGINE_KEY = /&e=\d+/;
/** A blob is `format.checksum.data`, and its checksum covers the engine version. */
const BLOB_CHECKSUM = /(&d=\d+\.)\w+/;

const withoutEngine = (link: string): string => link.replace(ENGINE_KEY, '').replace(BLOB_CHECKSUM, '$1');

/** Ignores the engine version, because a later release may resume the session that recorded a link. */
export const isSameRunLink = (recorded: string | undefined, link: string): boolean =>
  recorded !== undefined && withoutEngine(recorded) === withoutEngine(link);
