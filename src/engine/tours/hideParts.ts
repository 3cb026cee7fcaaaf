import type { DrawnParts, LayoutGroup, SceneContext, SceneDescription } from '../scene/sceneDescription.ts';
import { parseAddress } from '../simulation/kernel/addresses.ts';
import type { Address, MessageOf, WorldTypes } from '../simulation/kernel/types.ts';

/** How to take one part out of a world's picture. A name is an address, a kind of process, or a fixture such as `floor`. */
export type PartRule<W extends WorldTypes = WorldTypes> = {
  /** These aren't drawn, nor are their links and messages. Their places stay free, so nothing moves when they appear. */
  readonly names?: readonly string[];
  /** These kinds of message are still sent, but aren't drawn. */
  readonly messages?: readonly MessageOf<W>['kind'][];
  /** By name, a function that returns a shape's props without the part, such as a ring or a label. */
  // biome-ignore lint/suspicious/noExplicitAny: each function declares the props of its own shape.
  readonly props?: { readonly [name: string]: (props: any, context: SceneContext<W>) => unknown };
};

const isNamed = (address: Address, name: string): boolean => address === name || parseAddress(address).kind === name;

/** A tour's `draw` for a world's own picture: it applies the rule of each part that isn't shown yet. */
export const hideParts =
  <W extends WorldTypes, Part extends string>(
    stage: SceneDescription<W>,
    rules: { readonly [P in Part]: PartRule<W> },
  ) =>
  (shown: ReadonlySet<Part>): SceneDescription => {
    const hidden = (Object.keys(rules) as Part[]).filter((part) => !shown.has(part)).map((part) => rules[part]);
    const picture: SceneDescription<W> = {
      ...stage,
      editLayout: (layout) => withoutParts(layout, hidden),
      getMessageAppearance: (message, ...rest) =>
        hidden.some(({ messages }) => messages?.includes(message.kind))
          ? undefined
          : stage.getMessageAppearance(message, ...rest),
    };
    return picture as unknown as SceneDescription;
  };

function withoutParts<W extends WorldTypes, Layout extends DrawnParts>(
  layout: Layout,
  rules: readonly PartRule<W>[],
): Layout {
  const hiddenNames = rules.flatMap(({ names = [] }) => names);
  const edits = rules.flatMap(({ props = {} }) => Object.entries(props));
  const isShown = (address: Address) => !hiddenNames.some((name) => isNamed(address, name));
  const withEdits = (group: LayoutGroup): LayoutGroup => ({
    ...group,
    getProps: (address, context) =>
      edits
        .filter(([name]) => isNamed(address, name))
        .reduce(
          (props, [, edit]) => edit(props, context as unknown as SceneContext<W>),
          group.getProps(address, context),
        ),
  });
  return {
    ...layout,
    groups: layout.groups.map(({ group, placements }) => ({
      group: withEdits(group),
      placements: placements.filter(({ address }) => isShown(address)),
    })),
    placements: new Map([...layout.placements].filter(([address]) => isShown(address))),
    links: layout.links.filter((ends) => ends.every(isShown)),
    ...(layout.routes && { routes: layout.routes.filter(({ from, to }) => isShown(from) && isShown(to)) }),
  };
}
