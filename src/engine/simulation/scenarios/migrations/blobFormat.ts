import { isJsonObject, isList, type JsonObject } from '../json.ts';
import type { Json } from '../types.ts';

/**
 * Versions of the blob format (JSON, raw deflate, base64url). Version 2 marks fields that Lockstep 1.0.0 doesn't know,
 * version 3 one that 1.4.0 doesn't know, and versions 4, 5 and 6 those that 1.11.0, 1.12.0 and 1.13.0
 * don't know, so that it asks for an update instead of reporting an unknown key.
 */
export const BLOB_FORMATS = ['1', '2', '3', '4', '5', '6'] as const;

/** Longer remarks need version 4. */
const MAX_FORMAT_3_REMARK_LENGTH = 300;

const listObjects = (list: Json | undefined): readonly JsonObject[] => (isList(list) ? list.filter(isJsonObject) : []);

const needsFormat2 = ({ by, lang, stops }: JsonObject): boolean =>
  by !== undefined ||
  lang !== undefined ||
  listObjects(stops).some((stop) => stop.at !== undefined || stop.stale !== undefined);

/** A lesson's cards have runs of their own. */
const needsFormat4 = ({ format, story, names, stops, answers, cards, start }: JsonObject): boolean =>
  (isJsonObject(start) && isJsonObject(start.record) && start.record.unkept !== undefined) ||
  (cards !== undefined && format === 2) ||
  story !== undefined ||
  names !== undefined ||
  listObjects(stops).some(({ drafted, why }) => drafted || String(why).length > MAX_FORMAT_3_REMARK_LENGTH) ||
  listObjects(answers).some(({ stale }) => stale) ||
  listObjects(cards).some(({ run }) => isJsonObject(run) && needsFormat4(run));

export const needsFormat5 = ({ story, cards }: JsonObject): boolean =>
  (isJsonObject(story) && (story.outcomeId ?? story.why ?? story.help) !== undefined) ||
  listObjects(cards).some(({ run }) => isJsonObject(run) && needsFormat5(run));

export const needsFormat6 = ({ story, cards }: JsonObject): boolean =>
  (isJsonObject(story) && (story.rows ?? story.removedRows) !== undefined) ||
  listObjects(cards).some(({ run }) => isJsonObject(run) && needsFormat6(run));

export function getBlobFormat(content: JsonObject): (typeof BLOB_FORMATS)[number] {
  if (needsFormat6(content)) return '6';
  if (needsFormat5(content)) return '5';
  if (needsFormat4(content)) return '4';
  if (content.finding !== undefined) return '3';
  return needsFormat2(content) ? '2' : '1';
}
