import { configure, fireEvent, screen, within } from '@testing-library/react';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { parseAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { WorldStage } from '#page/features/stage/WorldStage.tsx';
import { catalogue } from '#worlds/registry/library.ts';
import { getLoaders } from '#worlds/registry/loaders.ts';
import { createTestSession, preset, renderWithSession } from '../session/testSession.tsx';
import { mockStageSize } from './support.ts';

configure({ getElementError: (message) => new Error(message?.split('\n')[0]) });

const FAULTS = ['Kill', 'Freeze', 'Slow down'];
const LEASE_CLOCKS = ['Clock too slow', 'Clock too fast', 'Clock an hour ahead'];

/**
 * For each world, a run with all its process kinds, and the menu items of each kind. An unlisted world uses its first
 * scenario, and an unlisted kind offers `FAULTS`.
 */
const WORLDS: {
  readonly [world: string]: {
    readonly scenario: string;
    readonly parameters: Parameters;
    readonly offers: { readonly [kind: string]: readonly string[] };
    /** Kinds that the stage doesn't draw, or that never run together with the others. */
    readonly unseen?: readonly string[];
  };
} = {
  'work-queue': {
    scenario: 'dead-letters',
    parameters: { dependencyConcurrency: 2 },
    offers: {
      producer: ['Submit a job', ...FAULTS],
      'dead-letter-queue': ['Redrive all', 'Redrive slowly', ...FAULTS],
      'photo-store': FAULTS,
    },
  },
  distribution: {
    scenario: 'one-slow-worker',
    parameters: {},
    offers: { clients: ['Upload a job', ...FAULTS] },
  },
  'leader-election': {
    scenario: 'kill-the-coordinator',
    parameters: {},
    offers: {
      coordinator: ['Shut down cleanly', 'Kill', 'Freeze', ...LEASE_CLOCKS, 'Slow down'],
      'lock-service': ['Kill', 'Freeze', ...LEASE_CLOCKS, 'Slow down'],
    },
    unseen: ['producer'],
  },
  'replicated-queue': {
    scenario: 'kill-the-leader',
    parameters: { clients: 2, workers: 2, workload: 'jobs' },
    offers: {
      server: ['Kill', 'Freeze', 'Clock ahead', 'Clock too fast', 'Slow down'],
      client: ['Submit a job', ...FAULTS],
    },
  },
  'shared-state': {
    scenario: 'outbox',
    parameters: {},
    offers: { producer: ['Upload a photo', ...FAULTS] },
    unseen: ['app'],
  },
};

beforeEach(() => mockStageSize(1_900, 900));
afterEach(() => vi.restoreAllMocks());

it.each(catalogue.worlds.map((world) => [world.id, world] as const))(
  'every node’s menu offers the actions of its kind, and can kill it: %s',
  async (id, world) => {
    const first = catalogue.presets.find((one) => one.world === id)!;
    const row = WORLDS[id] ?? { scenario: first.preset!, parameters: {}, offers: {} };
    const { scenario, parameters, offers, unseen = [] } = row;
    const session = createTestSession(scenario, {
      parameters: { ...preset(scenario).parameters, ...parameters },
      script: [],
    });
    session.getState().seek(session.getState().untilMicros / 2);
    renderWithSession(session, <WorldStage world={(await getLoaders(id).play()).stage} />);
    const clickedKinds = new Set<string>();
    const buttons = screen.getAllByRole('button');
    for (const button of buttons) {
      const address = button.dataset.address!;
      const { kind } = parseAddress(address);
      clickedKinds.add(kind);
      fireEvent.keyDown(button, { key: 'ContextMenu' });
      const items = within(await screen.findByRole('menu')).getAllByRole('menuitem');
      const labels = items.map((item) => item.textContent);
      expect(labels, address).toEqual(expect.arrayContaining([...(offers[kind] ?? FAULTS)]));
      // Every node has a link to another one.
      expect(
        labels.some((label) => label!.startsWith('Cut the link to')),
        address,
      ).toBe(buttons.length > 1);
      fireEvent.click(items[labels.indexOf('Kill')]!);
      const killed = address === 'photo-store' ? { state: 'outage' } : { status: 'crashed' };
      expect(session.getState().frame.view.process(address), address).toMatchObject(killed);
    }
    expect([...clickedKinds, ...unseen].toSorted()).toEqual(world.processes.map(({ kind }) => kind).toSorted());
  },
);
