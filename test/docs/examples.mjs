// A runner for the examples of one page, from top to bottom as a reader would. The conventions are:
//   an `sh` block     is run and must succeed
//   a `text` block    is the output of the `sh` block before it; "..." stands for any text
//   a `toml` block    is written to the file that its first line names, as in "# serve.toml"
//   <!-- test: skip, REASON -->      before a block leaves it out
//   <!-- test: stop the server -->   before a block stands for Ctrl-C
import { read } from '../../tools/reference/repository.mjs'
import { parse } from './markdown.mjs'
import { setups } from './setups.mjs'
import { Shell } from './shell.mjs'
import { startStub, withLocalHosts } from './stub.mjs'

export function matchesOutput(expected, output) {
  const parts = expected.split('...').map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'))
  // On a line of its own, "..." also stands for no lines at all.
  return new RegExp(`^${parts.join('.*')}$`.replace(/^\^\.\*\n/, '^(?:.*\n)?'), 's').test(output.trimEnd())
}

async function runBlock(shell, stub, block, expected) {
  if (block.directive === 'stop the server') await shell.stopServer()
  else if (block.directive) throw new Error(`unknown directive "${block.directive}"`)

  if (block.language === 'toml') {
    const name = block.text.match(/^# (\S+\.toml)\n/)?.[1]
    if (!name) throw new Error('the first line must name the file')
    shell.write(name, withLocalHosts(block.text, stub.address))
  } else if (block.language === 'sh') {
    const output = await shell.run(block.text)
    if (expected && !matchesOutput(expected, output)) throw new Error(`expected\n${expected}\nbut got\n${output}`)
  } else {
    throw new Error('a block must be sh, toml, or text after an sh block')
  }
}

export async function runExamples(page, check) {
  const { blocks } = parse(read(page))
  const isOutput = (at) => blocks[at]?.language === 'text' && blocks[at - 1]?.language === 'sh'
  const examples = blocks
    .map((block, at) => ({ block, expected: isOutput(at + 1) ? blocks[at + 1].text : undefined }))
    .filter(({ block }, at) => !isOutput(at) && !block.directive?.startsWith('skip, '))
  if (examples.length === 0) return

  const stub = await startStub()
  const shell = new Shell()
  let step = `${page}: setup`
  try {
    await setups[page]?.before?.(shell)
    for (const { block, expected } of examples) {
      step = `${page}:${block.line}: ${block.text.split('\n')[0].slice(0, 60).trim()}`
      await runBlock(shell, stub, block, expected)
      // A settings file is tested by the example that uses it.
      if (block.language === 'sh') check(step, [])
    }
    step = `${page}: checks after the examples`
    await setups[page]?.after?.(shell)
    await shell.stopServer()
  } catch (error) {
    // Later examples depend on this one, so the page ends here.
    check(step, [error.message])
  } finally {
    stub.close()
    await shell.close()
  }
}
