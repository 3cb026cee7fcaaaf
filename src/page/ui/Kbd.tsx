import styles from './Kbd.module.css';

/** A key, or keys pressed together: `['Alt', 'K']`. */
export function Kbd({ keys }: { readonly keys: readonly string[] }) {
  return (
    <span className={styles.keys}>
      {keys.map((key) => (
        <kbd key={key} className={styles.key} translate="no">
          {key}
        </kbd>
      ))}
    </span>
  );
}
