// Checks that the given files are JSON as JSON.stringify indents it. That also finds a key that is there twice, which parsers drop silently.
import { readFileSync } from 'node:fs'

for (const file of process.argv.slice(2)) {
  try {
    const text = readFileSync(file, 'utf8')
    const expected = `${JSON.stringify(JSON.parse(text), null, 2)}\n`.split('\n')
    const index = text.split('\n').findIndex((line, at) => line !== expected[at])
    if (index >= 0) throw new Error(`line ${index + 1} has a repeated key or another layout than: ${expected[index]}`)
  } catch (error) {
    console.log(`${file}: ${error.message}`)
    process.exitCode = 1
  }
}
