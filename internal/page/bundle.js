// Bundles the modules in internal/page/js into internal/page/dist. The bundles are committed so that Go builds do not need Node.js.
// With --check, it only reports bundles that are out of date.

import { readFileSync, writeFileSync } from "node:fs";
import { build } from "esbuild";

/** Entry modules, and the globals through which the classic scripts use their exports. */
const entries = {
  lesson: "lessonUI",
  playground: "lessonUI",
  editor: "editorUI",
  home: undefined,
  shell: undefined,
  challenge: undefined,
  loader: undefined,
  "disk-client": undefined,
  "disk-frame": undefined,
};

/**
 * Returns a comment with the licences of the bundled packages, so that every exported page carries them.
 * @param {string[]} inputs paths of the bundled files
 */
function licences(inputs) {
  const packages = new Set(inputs.flatMap(path => path.match(/^node_modules\/(?:@[^/]+\/)?[^/]+/) ?? []));
  const notices = [...packages].sort().map(directory => {
    const { name, version } = JSON.parse(readFileSync(`${directory}/package.json`, "utf8"));
    return `/*! ${name} ${version}\n\n${readFileSync(`${directory}/LICENSE`, "utf8").trim()}\n*/\n`;
  });
  return notices.join("");
}

for (const [name, globalName] of Object.entries(entries)) {
  const source = `js/${name}.js`;
  const target = `dist/${name}.min.js`;
  const { outputFiles, metafile } = await build({
    entryPoints: [source],
    globalName,
    bundle: true,
    minify: true,
    target: "es2022",
    metafile: true,
    preserveSymlinks: true, // licences recognizes a package by its path, even if node_modules is a link
    write: false,
    banner: { js: `// Code generated from internal/page/${source} by "make generate". DO NOT EDIT.` },
  });
  const code = outputFiles[0].text + licences(Object.keys(metafile.inputs));
  if (!process.argv.includes("--check")) {
    writeFileSync(target, code);
  } else if (readFileSync(target, "utf8") !== code) {
    console.error(`internal/page/${target} is out of date; run make generate`);
    process.exitCode = 1;
  }
}
