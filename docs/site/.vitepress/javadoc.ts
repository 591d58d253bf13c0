import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { repository } from '../paths.js';

function git(...args: string[]): string[] {
  return execFileSync('git', args, { cwd: repository, encoding: 'utf8' }).trim().split('\n');
}

const publicTypes = new Set(git('ls-files', '*/public-api.txt')
  .flatMap((listing) => readFileSync(`${repository}/${listing}`, 'utf8').match(/(?<=^public [a-z @]+ )[A-Z]\w*(?=$| |<)/gm) ?? []));

/** Returns the source files of all types of the public API, sorted by path and name. */
export function publicSources(): string[] {
  return git('ls-files', '*/src/main/java/io/clusterboot/*.java').filter((file) => javadocOf(file)).sort();
}

/** Returns the Javadoc page of a source file, if the file declares a type of the public API. */
export function javadocOf(file: string): string | undefined {
  const [, directory, type] = /\/src\/main\/java\/(io\/clusterboot(?!\/internal\/).*)\/(\w+)\.java$/.exec(file) ?? [];
  return type && publicTypes.has(type) ? `/api/${directory}/${type}.html` : undefined;
}
