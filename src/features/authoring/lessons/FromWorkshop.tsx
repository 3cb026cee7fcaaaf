import { useState } from 'react';
import { Button, PlusIcon, Select } from '../../../ui/index.ts';
import { pieces } from '../../../worlds/pieces.prepared.ts';

const NONE = '';
const ALL = '*';

/** Takes a piece of a workshop, or its whole way, into the lesson. */
export function FromWorkshop({ onTake }: { readonly onTake: (cards: readonly string[]) => void }) {
  // The keys go through the list: only the button takes something.
  const [value, choose] = useState(NONE);
  const take = () => {
    const [id, piece] = value.split('/');
    const workshop = pieces.find(({ lesson }) => lesson === id);
    if (workshop === undefined) return;
    const way = workshop.pieces.filter(({ isDeeper }) => !isDeeper);
    choose(NONE);
    onTake(piece === ALL ? way.map((one) => `${id}/${one.id}`) : [value]);
  };
  return (
    <>
      <Select
        label="From a workshop"
        hideLabel
        value={value}
        options={[
          { value: NONE, label: 'From a workshop …' },
          ...pieces.flatMap(({ lesson, number, pieces: own }) => {
            const group = `Workshop ${number}`;
            return [
              { value: `${lesson}/${ALL}`, label: `All of Workshop ${number}`, group },
              ...own.map(({ id, title }) => ({ value: `${lesson}/${id}`, label: title, group })),
            ];
          }),
        ]}
        onChange={choose}
      />
      <Button size="small" icon={<PlusIcon />} disabled={value === NONE} onClick={take}>
        Add it
      </Button>
    </>
  );
}
