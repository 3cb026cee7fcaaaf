import { type ReactNode, useId } from 'react';
import { describeKey, type Fix, type VendorKey } from '#engine/narration/fix.ts';
import { Button, cx } from '../../../ui/index.ts';
import { renderInlineCode } from '../../../ui/inlineCode.tsx';
import { Label } from '../../../ui/Label.tsx';
import { LazyRecipe } from '../../recipes/LazyRecipe.tsx';
import styles from './FixCard.module.css';

export type FixCardProps = {
  readonly fix: Fix;
  readonly buttonLabel?: string;
  readonly onPress: () => void;
  /** Its deadline, where that is shown. */
  readonly children?: ReactNode;
};

/** One fix: its settings, its effect in the replay, its price, and what real systems call it. */
export function FixCard({ fix, buttonLabel = 'Try it', onPress, children }: FixCardProps) {
  const { title, description, outcome, effect, price, code, vendorKeys, serviceAdvice } = fix;
  const titleId = useId();
  return (
    <div className={cx(styles.card, styles[outcome])}>
      <Button size="small" aria-describedby={titleId} onClick={onPress}>
        {buttonLabel}
      </Button>
      <h4 id={titleId}>{title}</h4>
      {description && <p>{description}</p>}
      {/* The effect of a fix that was not replayed begins with “Not checked”. */}
      <p className={styles.effect}>{effect}</p>
      {children}
      {price && (
        <p>
          <Label className={styles.label}>The cost</Label> {price}
        </p>
      )}
      {vendorKeys.length > 0 && <VendorKeys keys={vendorKeys} />}
      {serviceAdvice && <p className={styles.service}>{renderInlineCode(serviceAdvice)}</p>}
      {code && <LazyRecipe source={code} opens="onPress" />}
    </div>
  );
}

/** Names only: a value that suits the simulation may be one that the vendor refuses. */
function VendorKeys({ keys }: { readonly keys: readonly VendorKey[] }) {
  const vendors = [...new Set(keys.map(({ vendor }) => vendor))];
  return (
    <p className={styles.vendors}>
      {vendors.map((vendor) => (
        <span key={vendor}>
          {`${vendor}: `}
          {keys
            .filter((other) => other.vendor === vendor)
            .map((vendorKey, index) => (
              <span key={vendorKey.key}>
                {index > 0 && ', '}
                <code translate="no">{vendorKey.key}</code>
                {describeKey(vendorKey) && <span className={styles.limit}>{` (${describeKey(vendorKey)})`}</span>}
              </span>
            ))}{' '}
        </span>
      ))}
    </p>
  );
}
