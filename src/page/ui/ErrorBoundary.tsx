import { Component, type ReactNode } from 'react';

type Props = {
  readonly children: ReactNode;
  /** Rendered in place of the children after an error. `retry` renders them again. */
  readonly fallback: (error: Error, retry: () => void) => ReactNode;
};

/** A React error boundary with retry. */
export class ErrorBoundary extends Component<Props, { readonly error?: Error }> {
  override state: { readonly error?: Error } = {};

  static getDerivedStateFromError(error: unknown) {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  retry = () => {
    this.setState({ error: undefined });
  };

  override render() {
    const { error } = this.state;
    return error ? this.props.fallback(error, this.retry) : this.props.children;
  }
}
