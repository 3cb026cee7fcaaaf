import styles from './SkipLink.module.css';

type SkipLinkProps = { readonly findTarget: () => HTMLElement | null | undefined; readonly children: string };

/** Moves the focus, and shows only while it has the focus itself. It's a button, because the URL's fragment is the route. */
export function SkipLink({ findTarget, children }: SkipLinkProps) {
  return (
    <button type="button" className={styles.skip} onClick={() => findTarget()?.focus()}>
      {children}
    </button>
  );
}
