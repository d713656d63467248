// The settings reference, from `chepiao serve --help` and `chepiao settings`.
import { commandTree, outputOf } from './command-tree.mjs'
import { code, page } from './markdown.mjs'
import { optionTable } from './option-table.mjs'

export function settingsPage() {
  const { options } = commandTree(['serve'])
  const keys = [...outputOf('settings').matchAll(/^#([a-z][a-z0-9-]*) ?=/gm)].map((match) => `--${match[1]}`)
  const names = options.map((option) => option.name)
  const unlisted = keys.filter((key) => !names.includes(key))
  if (keys.length === 0 || unlisted.length > 0) {
    throw new Error(`\`chepiao settings\` and \`chepiao serve --help\` disagree: ${unlisted.join(', ')}`)
  }
  const commandLineOnly = names.filter((name) => !keys.includes(name))
  return page(
    '# Settings',
    'These are the options of `chepiao serve`. In the TOML file named by `--config`, write them without the dashes:\n' +
      '`hold-seconds = 900`, `proxy = ["10.0.0.0/8"]`, `unguarded = true`. The command line overrides the file.\n' +
      '`chepiao settings` prints a file with every setting commented out.\n' +
      '[Install and configure](../operations/install-and-configure.md#configure-and-start) has an example.',
    optionTable(options),
    commandLineOnly.length > 0 && `Only on the command line: ${commandLineOnly.map(code).join(', ')}.`,
  )
}
