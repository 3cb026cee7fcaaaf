import { memo } from 'react';
import type { MarkId, StoredMark } from './markTable.ts';

type Table = readonly StoredMark[];

const NUMBER_STYLE = { fontFamily: 'var(--font-mono)' };

/** Renders pre-rendered marks by their indexes in `table`. */
export const MarkList = memo(function MarkList({
  table,
  ids,
}: {
  readonly table: Table;
  readonly ids: readonly MarkId[];
}) {
  return [...new Set(ids)].map((id) => <MarkElement key={id} table={table} id={id} />);
});

const MarkElement = memo(function MarkElement({ table, id }: { readonly table: Table; readonly id: MarkId }) {
  const { tag: Tag, attributes, text, marks: children } = table[id]!;
  const { className, ...rest } = attributes;
  return (
    <Tag {...rest} style={className === 'number' ? NUMBER_STYLE : undefined}>
      {text ?? (children && <MarkList table={table} ids={children} />)}
    </Tag>
  );
});
