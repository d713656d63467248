import { expect, it } from 'vitest'
import { i18n } from '@/i18n'
import { consoleMessages } from '.'

const flat = (tree: object, at = 'c.'): [string, string][] =>
  Object.entries(tree).flatMap(([key, value]) => (typeof value === 'string' ? [[at + key, value] as [string, string]] : flat(value, `${at}${key}.`)))
const placeholders = (text = '') => [...new Set(text.match(/\{\w+\}/g))].sort()

const en = new Map(flat(consoleMessages('en')))
const zh = new Map(flat(consoleMessages('zh')))

it('has every message in both languages, with the same placeholders', () => {
  expect([...en.keys()].sort()).toEqual([...zh.keys()].sort())
  expect([...en.keys()].filter((key) => String(placeholders(en.get(key))) !== String(placeholders(zh.get(key))))).toEqual([])
})

it('has only messages that compile', () => {
  for (const locale of ['en', 'zh'] as const) {
    for (const key of en.keys()) expect(() => i18n.global.t(key, {}, { locale }), key).not.toThrow()
  }
})

it('has every message that the source names', () => {
  const sources = import.meta.glob<string>(['../**/*.{ts,vue}', '!../**/*.spec.ts'], { eager: true, query: '?raw', import: 'default' })
  const named = Object.values(sources).flatMap((source) => [...source.matchAll(/'(c\.\w+(?:\.[\w-]+)+)'/g)].map(([, key = '']) => key))
  expect(named.length).toBeGreaterThan(50)
  expect([...new Set(named)].filter((key) => !en.has(key))).toEqual([])
})
