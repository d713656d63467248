import { describe, expect, it } from 'vitest'
import signingManual from '../../../../../docs/agencies/api-and-signing.md?raw'
import terminalManual from '../../../../../docs/agencies/terminals.md?raw'
import { search, topics, type Articles } from './articles'
import en from './content/en'
import zh from './content/zh'
import { samplesFor } from './samples'

const all = (articles: Articles) => topics.flatMap((topic) => articles[topic])

describe('the articles', () => {
  it('have the same shape in both languages', () => {
    const shape = (articles: Articles) =>
      all(articles).map(({ paragraphs, steps, table, samples, page, path, example, isForRail }) => [paragraphs?.length, steps?.length, table?.rows.length, samples, page, path, example, isForRail])
    expect(shape(en)).toEqual(shape(zh))
  })

  it('describe the paths of the manual, each with an example', () => {
    const paths = [...new Set((signingManual + terminalManual).match(/\/api\/[a-z]+_\w+/g))]
    expect(paths).toHaveLength(12)
    expect(all(zh).flatMap(({ path, example }) => (path && example ? [path] : [])).sort()).toEqual(paths.sort())
  })

  it('list every response code of the manual', () => {
    const codes = [...signingManual.matchAll(/^\| (\d{5}) \|/gm)].map(([, code]) => code)
    for (const { errors } of [en, zh]) expect(errors[0]?.table.rows.map(([code]) => code)).toEqual(codes)
  })
})

describe('search', () => {
  it('keeps only the matching rows of a table, also for full-width digits', () => {
    expect(search(zh.errors, '４２２０１').map(({ table }) => table?.rows.map(([code]) => code))).toEqual([['42201']])
  })

  it('needs every word, in any case', () => {
    expect(search(all(en), 'CALLBACK 8443').map(({ title }) => title)).toEqual(['Why does no callback arrive?'])
    expect(search(all(en), 'callback (zebra')).toEqual([])
  })
})

describe('the samples', () => {
  const now = Date.parse('2026-11-18T00:00:00Z')

  it('name this server and a date in the future', () => {
    const samples = samplesFor('https://air.example', true, now)
    expect(samples.curl.text).toContain('curl https://air.example/api/query_av')
    expect(samples.curl.text).toContain('{"from":"PEK","to":"SHA","date":"2026-11-25"}')
    expect(samples.java.text).toContain('CP2-HMAC-SHA256')
    expect(samples.python.text).toContain('def sign(')
    expect(samples.runTerminal.text).toMatch(/--server https:\/\/air\.example --code CODE$/)
  })

  it('allow plain HTTP only where the package would refuse it', () => {
    const { runTerminal, client } = samplesFor('http://10.0.0.5:8080', true, now)
    expect(runTerminal.text).toMatch(/--plain$/)
    expect(client.text).toContain(', plain=True)')
    expect(samplesFor('http://127.0.0.1:8080', true, now).runTerminal.text).not.toContain('--plain')
  })
})
