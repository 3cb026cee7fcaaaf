import { expect, test } from 'vitest';
import { getCommonContingencies, getPreparationSteps, RECOVERY_TIPS } from '#engine/curriculum/facilitating.ts';
import { getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { getRoomNotes, type RoomKind } from '#engine/curriculum/roomKind.ts';
import type { Step } from '#engine/curriculum/step.ts';
import { workshopContents } from '#worlds/registry/workshops/contents.ts';

const ONLY_IN_OTHER_ROOM = {
  hosted:
    /terminal|live (room|mode|server says)|may break it|switch it off|Show the (bets|votes)|the phones|With the screen/i,
  live: /hosted page|without a live server|count hands|enter the numbers/i,
};

test.each(Object.entries(workshopContents))('the notes and the run sheet of %s fit the room', (_, content) => {
  const steps = [...getLessonPath(content).all.values()].map(({ step }) => step);
  for (const room of ['hosted', 'live'] satisfies RoomKind[]) {
    const texts = [
      ...steps.flatMap((step) => Object.values(getRoomNotes(step, room))),
      ...getPreparationSteps(steps, {}, room),
      ...[...content.contingencies, ...getCommonContingencies(steps, room)].map(({ then }) => then),
      ...RECOVERY_TIPS[room],
    ];
    expect(texts.filter((text) => ONLY_IN_OTHER_ROOM[room].test(text))).toEqual([]);
  }
});

test('a passage for one kind of room lasts until its paragraph ends, or the other kind’s begins', () => {
  const step = {
    notes: 'Ask: *why?* In a live room, wait. Then go. Without a live server, count.\n\nExplain.',
  } as Step;
  expect(getRoomNotes(step, 'live').notes).toBe('Ask: *why?* In a live room, wait. Then go.\n\nExplain.');
  expect(getRoomNotes(step, 'hosted').notes).toBe('Ask: *why?* Without a live server, count.\n\nExplain.');
});
