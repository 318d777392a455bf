"""mutate.py FILE prints a JSON list of the file's mutants. Each deletes one statement or inverts one condition or result."""
import ast
import json
import sys


def statements(node, scope):
    """Yields each statement inside a function, as the function's name, its block and its index."""
    for _, block in ast.iter_fields(node):
        for i, child in enumerate(block if isinstance(block, list) else []):
            if isinstance(child, ast.FunctionDef):
                yield from statements(child, child.name)
            elif isinstance(child, (ast.stmt, ast.ExceptHandler)):
                if scope and isinstance(child, ast.stmt):
                    yield scope, block, i
                yield from statements(child, scope)


def delete(s):
    """A loop runs at most once, and a try statement loses its handlers."""
    if isinstance(s, (ast.While, ast.For)):
        s.body = [ast.For(ast.Name("_"), ast.List([ast.Constant(0)]), s.body, [], lineno=0), ast.Break()]
        return [s]
    return s.body if isinstance(s, ast.Try) else [ast.Pass()]


def invert(s):
    if isinstance(s, (ast.If, ast.While)):
        s.test = ast.UnaryOp(ast.Not(), s.test)
    elif isinstance(s, ast.Return) and s.value:
        s.value = ast.UnaryOp(ast.Not(), s.value)
    else:
        return None
    return [s]


with open(sys.argv[1]) as file:
    source = file.read()
mutants = []
for n, _ in enumerate(statements(ast.parse(source), None)):
    for operator in delete, invert:
        tree = ast.parse(source)
        scope, block, i = list(statements(tree, None))[n]
        line = source.splitlines()[block[i].lineno - 1].split("  #")[0].strip()
        replacement = operator(block[i])
        if replacement:
            block[i:i + 1] = replacement
            mutants.append({"name": f"{scope} | {operator.__name__} | {line}", "source": ast.unparse(tree)})
json.dump(mutants, sys.stdout)
