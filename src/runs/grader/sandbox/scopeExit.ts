/**
 * The generated code that lets exceptions and `return` leave one scope by `break`. The scope becomes, in short:
 *
 *     let value, thrown;
 *     exit: {
 *       try { first(); value = second(); } catch (error) { thrown = [error]; break exit; }
 *       const result = value;
 *       try { third(result); } catch (error) { thrown = [error]; break exit; }
 *     }
 *     if (thrown) throw thrown[0];
 *
 * Each `try` there is a *guard*. Declarations stay between the guards, because a `try` block would hide them.
 */
export class ScopeExit {
  /** A variable that carries a value out of a guard. */
  readonly value: string;
  readonly guardStart = 'try {';
  readonly guardEnd: string;
  /** An array, because `undefined` can be thrown too. */
  private readonly thrown: string;
  private readonly resources: string;
  private readonly resourceKinds: string[] = [];
  private readonly label: string;
  private readonly returnLabel: string;
  private hasReturn = false;

  /** No other identifier may begin with `prefix`. */
  constructor(prefix: string) {
    this.value = `${prefix}value`;
    this.thrown = `${prefix}thrown`;
    this.resources = `${prefix}resources`;
    this.label = `${prefix}exit`;
    this.returnLabel = `${prefix}return`;
    this.guardEnd = `} ${this.catchAnd(`break ${this.label};`)}`;
  }

  /** The first exception wins, as it does over one from closing an iterator. */
  private catchAnd(statement: string): string {
    return `catch (error) { ${this.thrown} ??= [error]; ${statement} }`;
  }

  guard(statements: string): string {
    return `${this.guardStart} ${statements} ${this.guardEnd}`;
  }

  /** Ends the current guard before the declaration, and begins the next one after it. */
  declare(declaration: string): string {
    return `${this.guardEnd} ${declaration} ${this.guardStart}`;
  }

  /**
   * Declares variables from an assignment to the fields of `value`. If the assignment fails halfway through its pattern,
   * the variables before that point are still initialized.
   */
  declareFields(kind: string, names: readonly string[], assignment: string): string {
    const { value, label, thrown } = this;
    const declarations = names.map(
      (name) => `if (!('${name}' in ${value})) break ${label}; ${kind} ${name} = ${value}.${name};`,
    );
    const attempt = `${value} = { __proto__: null }; try { (${assignment}); } ${this.catchAnd('')}`;
    return this.declare(`${attempt} ${declarations.join(' ')} if (${thrown}) break ${label};`);
  }

  /** Disposes of `value` after the scope has closed. `use` throws now if that won't be possible, as `using` does. */
  addResource(kind: 'using' | 'await using'): string {
    this.resourceKinds.push(kind);
    const stack = kind === 'using' ? 'DisposableStack' : 'AsyncDisposableStack';
    return `${this.resources}.push(new ${stack}().use(${this.value}));`;
  }

  /** The comma operator keeps an anonymous function from being named after the variable. */
  printReturn(expression: string): string {
    this.hasReturn = true;
    return `{ ${this.value} = (0, ${expression}); break ${this.returnLabel}; }`;
  }

  /** Gives the scope its labels. Once it has closed, this returns or throws in its place. */
  wrap(scope: string, outer: ScopeExit | undefined): string {
    const { value, thrown, resources, label } = this;
    let body = scope;
    if (this.hasReturn) {
      const finalReturn = outer?.printReturn(value) ?? `return ${value};`;
      body = `{ ${this.returnLabel}: { ${scope} break ${label}; } ${finalReturn} }`;
    }
    const rethrow = `if (${thrown}) throw ${thrown}[0];`;
    if (this.resourceKinds.length === 0) return `{ let ${value}, ${thrown}; ${label}: ${body} ${rethrow} }`;
    // Throwing inside the `using` blocks lets the engine combine the exception with a disposal's, as a `SuppressedError`.
    const disposal = this.resourceKinds.reduceRight(
      (inner, kind, index) =>
        `if (${resources}.length > ${index}) { ${kind} resource = ${resources}[${index}]; ${inner} } ${rethrow}`,
      rethrow,
    );
    return `{ let ${value}, ${thrown}, ${resources} = []; try { ${label}: ${body} } finally { ${disposal} } }`;
  }
}
