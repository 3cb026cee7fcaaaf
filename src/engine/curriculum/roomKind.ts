import type { Step } from './step.ts';

/** In a `live` room, a server connects the phones to the projector. With a `hosted` page, they know nothing of it. */
export type RoomKind = 'live' | 'hosted';

/** A sentence with one of these openings is for that kind of room, and so is the rest of its paragraph. */
const OPENINGS: { readonly [room in RoomKind]: string } = { live: 'In a live room', hosted: 'Without a live server' };

/** A sentence that names one of these controls needs a live server. */
const LIVE_CONTROL_PATTERN = /Everyone may break it|Show the (bets|votes)/;

function fitParagraph(paragraph: string, room: RoomKind): string {
  let audience = room;
  return (paragraph.match(/.+?(?:[.?!][”*)]*\s+|$)/gs) ?? [])
    .filter((sentence) => {
      if (sentence.startsWith(OPENINGS.live)) audience = 'live';
      if (sentence.startsWith(OPENINGS.hosted)) audience = 'hosted';
      return audience === room && (room === 'live' || !LIVE_CONTROL_PATTERN.test(sentence));
    })
    .join('')
    .trimEnd();
}

/** A step's texts for the facilitator, without what only fits the other kind of room. */
export function getRoomNotes({ notes = '', ifRunningLate = '', isUntrusted }: Step, room: RoomKind) {
  const fit = (text: string) =>
    isUntrusted
      ? text
      : text
          .split('\n\n')
          .map((paragraph) => fitParagraph(paragraph, room))
          .filter(Boolean)
          .join('\n\n');
  return { notes: fit(notes), ifRunningLate: fit(ifRunningLate) };
}
