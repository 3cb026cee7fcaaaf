import { capitalize } from '#common/utils/text.ts';
import { getDataAreas } from '#engine/scene/hitTest.ts';
import type { DataSubject, SceneObject } from '#engine/scene/scene.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { type CardSubject, formatCardSubject } from '#engine/simulation/scenarios/cardSubject.ts';
import { getJobName, withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import { applyTerms } from '#engine/simulation/scenarios/terms.ts';
import type { SessionState } from '#runs/playback/types.ts';
import type { SceneController } from './sceneController.ts';

type DataItem = {
  readonly id: string;
  readonly subject: CardSubject;
  readonly label: string;
  readonly sentence?: string;
};

/** A frozen process can have thousands of messages waiting. */
const MAX_LISTED_MESSAGES = 20;

/** A process's own data and messages, and then the rest of the picture's data. Each is listed once. */
export function listDataItems(
  { world, frame }: SessionState,
  controller: SceneController,
  address: Address,
): readonly DataItem[] {
  const { nodes, staticObjects } = controller.picture();
  const getName = (subject: DataSubject) => {
    if (subject.kind === 'logEntry') return `Entry ${subject.index}, term ${subject.term}`;
    return `${capitalize(subject.kind === 'job' ? getJobName(world) : subject.kind)} ${subject.id}`;
  };
  const listData = (object: SceneObject & { readonly name?: string }) =>
    getDataAreas(object).flatMap(({ subject, label }) => {
      if (subject === undefined) return [];
      const place = subject.kind === 'job' && object.name ? ` (${object.name})` : '';
      return { subject, label: label ?? getName(subject) + place };
    });
  const messages = frame.view
    .inFlight()
    .filter(({ from, to }) => from === address || to === address)
    .slice(0, MAX_LISTED_MESSAGES)
    .map((flight) => ({
      subject: { kind: 'message', id: flight.id } as const,
      label: `Message from ${withDisplayNames(world, flight.from)} to ${withDisplayNames(world, flight.to)}`,
      sentence: applyTerms(world, controller.read(flight)),
    }));
  const items = [
    ...nodes.filter((node) => node.address === address).flatMap(listData),
    ...messages,
    ...[...staticObjects, ...nodes].flatMap(listData),
  ].map((item) => ({ ...item, id: formatCardSubject(item.subject) }));
  return items.filter((item) => item === items.find(({ id }) => id === item.id));
}
