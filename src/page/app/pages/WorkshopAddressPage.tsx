import { useEffect } from 'react';
import { PLAN_LENGTHS } from '#engine/curriculum/plan.ts';
import { describeValue, formatAlternatives } from '#engine/simulation/scenarios/validation.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { findFormerPlan } from '../../state/migrations/formerPlans.ts';
import { to } from '../../state/route.ts';
import {
  findStandardLength,
  type PlannedLesson,
  parseWorkshopAddress,
  type WrongPart,
} from '../../state/workshopAddress.ts';
import { findPlaceInPlan } from '../../state/workshopProgress.ts';
import { ErrorMessage, LinkButton, UpdateGate } from '../../ui/index.ts';

const PART_NAMES = { workshop: 'number', length: 'length', language: 'language' };

const RULES: { readonly [kind in WrongPart['kind']]: string } = {
  workshop: `The workshops are numbered from 1 to ${workshops.length}.`,
  length: `A workshop takes ${formatAlternatives(PLAN_LENGTHS.map(String))} minutes.`,
  language: 'The address ends with the minutes, or with /csharp if your room writes C#.',
};

type WorkshopAddressPageProps = { readonly path: string; readonly query: URLSearchParams };

function findPlace({ id, plan }: PlannedLesson, query: URLSearchParams) {
  const former = findFormerPlan(id, findStandardLength({ id, plan }));
  return findPlaceInPlan(id, plan, query) ?? (former && findPlaceInPlan(id, former, query));
}

/** Opens the plan at a typed address, such as `/workshop/3/45`, where the learner left it, or says which part of it is wrong. */
export function WorkshopAddressPage({ path, query }: WorkshopAddressPageProps) {
  const address = parseWorkshopAddress(path.slice('/workshop/'.length));
  const place = 'plan' in address ? findPlace(address, query) : undefined;
  const href = 'plan' in address ? to.lesson(address.id, place?.stage, place?.step, address.plan) : undefined;
  const search = String(query);
  useEffect(() => {
    if (href !== undefined) location.replace([href, search].filter(Boolean).join(href.includes('?') ? '&' : '?'));
  }, [href, search]);
  if ('plan' in address) return null;
  return (
    <UpdateGate>
      <WrongAddress address={address} />
    </UpdateGate>
  );
}

function WrongAddress({ address }: { readonly address: WrongPart }) {
  return (
    <ErrorMessage
      title={`There’s no workshop with the ${PART_NAMES[address.kind]} ${describeValue(address.text)}.`}
      actions={
        <LinkButton kind="primary" href={to.workshops}>
          See the workshops
        </LinkButton>
      }
    >
      <p>{`${RULES[address.kind]} Compare your address with the one on the screen.`}</p>
      <p>
        For example, <code translate="no">#/workshop/3/45</code> opens Workshop 3 for 45 minutes.
      </p>
    </ErrorMessage>
  );
}
