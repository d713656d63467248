// Tests that texts for users avoid retired terms, and that Chinese texts contain no English.
import assert from 'node:assert/strict'
import { fileURLToPath } from 'node:url'
import { readContract } from '../../tools/contract/source.mjs'
import { files, productSource, read } from '../../tools/reference/repository.mjs'
import { runCases } from './cases.mjs'

// [pattern, what to write instead]
const retiredTerms = [
  [/\b(sends?|sender of|language of|this|the) letters?\b|\bletters (to you|about)\b|^letters$/i, 'email'],
  [/\be-mail/i, 'email'],
  [/\buser name/i, 'username'],
  [/\blogbook/i, 'audit log'],
  [/\bwish(es|ed)?\b/i, 'preference, or choice'],
  [/\b(sealed|anew)\b/i, 'encrypted; again'],
  [/\bfor good\b/i, 'permanently'],
  [/\bpresent password/i, 'current password'],
  [/\b(be|is|are) told\b/i, 'notified, returned or shown'],
  [/\bheld back\b/i, 'flagged'],
  [/\bthe books\b/i, 'the ledger'],
  [/\bwaiting list/i, 'waitlist'],
  [/\bthere is no such\b/i, 'not found'],
  [/(?<!商户|余额|预付款|预存款)账户(?!流水|余额)/, '账号; 账户 is only for a balance or the ledger'],
  [/沙盒/, '沙箱'],
  [/候车室/, '排队等候'],
  [/付款码/, '支付二维码'],
  [/[首末]站/, '始发站, 终到站'],
  [/公布起售/, '发布开售计划'],
  [/你/, '您'],
]

// The agency cloud has one Chinese term for each thing. The shop says 余票 and 乘车人, as its passengers do.
const agencySynonyms = [
  [/余票/, '余位'],
  [/任务费|手续费/, '服务费'],
  [/乘客|乘[机车]人/, '旅客'],
  [/订座记录|记录编号|(提取|取消)订单/, 'PNR'],
  [/分支机构|分公司/, '分部'],
  [/接口密钥|秘钥/, 'API 密钥'],
  [/授信/, '信用额度'],
  [/预扣/, '冻结'],
  [/发布任务/, '提交任务'],
  [/计划任务/, '定时任务'],
  [/(?<!麦克风被)禁用/, '停用'],
  [/掉线/, '离线'],
  [/终端会话/, '主机终端'],
]

// Words that Chinese texts may contain, besides abbreviations and codes in capitals such as PDF or G1.
const allowedNames = new Set(
  `chepiao Office Stripe Twilio Python PostgreSQL Markdown Excel Cron Unix Webhook WebP MiB KiB zip base64 curl
   Enter Shift Alt Ctrl Delete Apple Google Microsoft Chrome Edge Safari Gmail OAuth Native
   Bark ntfy Telegram Server Standard Webhooks Idempotency-Key If-Match ETag`.split(/\s+/),
)

// Removes what is not prose: code, placeholders, addresses, flags, paths, identifiers, commands and example values.
const proseOf = (text) =>
  text
    .replace(/`[^`]*`|\\./g, ' ')
    .replace(/\{'@'\}/g, '@')
    .replace(/\{[^}]*\}/g, ' ')
    .replace(/chepiao [a-z]+|--[a-z-]+|[!-~]*[a-z0-9](?:[/_@=]|\.[a-z]|[A-Z][a-z]|:\/)[!-~]*|[/#][a-z0-9-]+/g, ' ')
    .replace(/(?<=[如或] )[a-z]+|[a-z]+(?= 字段)|\dxx|^[a-z]+$/g, ' ')

const englishWordsIn = (text) => (proseOf(text).match(/[A-Za-z][A-Za-z0-9-]*/g) ?? []).filter((word) => /[a-z]{2}/.test(word) && !allowedNames.has(word))

/** The single-quoted values in TypeScript source, without keys, imports and comments. */
const messagesIn = (source) =>
  [...source.matchAll(/\/\/.*|^import .*|`(?:[^`\\]|\\[^])*`|'((?:[^'\\\n]|\\.)*)'(\s*:)?|"((?:[^"\\\n]|\\.)*)"/gm)]
    .filter(([, single, colon, double]) => (single ?? double) !== undefined && !colon)
    .map(([, single, , double]) => single ?? double)

const stringsIn = (source) => [...source.matchAll(/\/\/.*|#include.*|R"\(([^]*?)\)"|"((?:[^"\\\n]|\\.)*)"/g)].flatMap(([, raw, plain]) => raw ?? plain ?? [])
const hasChinese = (text) => /\p{Script=Han}/u.test(text)
const from = (where, texts) => texts.map((text) => ({ where, text }))

const leavesOf = (value) => (typeof value === 'string' ? [value] : Object.values(value).flatMap(leavesOf))
const catalogTexts = (pattern) => files.filter((path) => pattern.test(path)).flatMap((path) => from(path, leavesOf(JSON.parse(read(path)))))

function webMessages(language) {
  const modules = files.filter((path) => path.startsWith('web/src/') && path.endsWith(`/${language}.ts`))
  return [
    ...modules.flatMap((path) => from(path, messagesIn(read(path)))),
    ...catalogTexts(new RegExp(`^locales/${language}/shop`)),
  ]
}

const referenceTexts = ['cli', 'settings', 'errors']
  .map((name) => `docs/reference/${name}.md`)
  .flatMap((path) => from(path, read(path).split('\n').filter((line) => line.startsWith('|')).flatMap((row) => row.split('|'))))

const permissionTexts = readContract(fileURLToPath(new URL('../../openapi', import.meta.url))).operations
  .flatMap(({ id, permission }) => from(id, permission ? [permission.zh, permission.en] : []))

const programTexts = [
  ...from('letter_templates.cc', stringsIn(productSource('letter_templates.cc', 'template_of'))),
  ...catalogTexts(/^locales\/(zh|en)\/(?!shop)/),
  ...permissionTexts,
]

function apiTexts() {
  const texts = []
  JSON.parse(read('openapi/chepiao.json'), (key, value) => {
    if (['summary', 'description'].includes(key) && typeof value === 'string') texts.push(value)
    return value
  })
  return from('openapi/chepiao.json', texts)
}

// Text entry is left out, because it must understand every synonym.
const agencyTexts = () => [
  ...webMessages('zh').filter(({ where }) => where.startsWith('web/src/agency/')),
  ...files.filter((path) => /^src\/(agency\/(?!nlu|tasks\/search_terms)|server\/agency\/)/.test(path)).flatMap((path) => from(path, stringsIn(read(path)).filter(hasChinese))),
  ...files.filter((path) => path.startsWith('openapi/areas/agency')).flatMap((path) => from(path, read(path).match(/(?<=zh: )[^,]+/g) ?? [])),
]

const retiredTermsIn = (text, terms = retiredTerms) =>
  terms.flatMap(([pattern, usual]) => {
    const found = proseOf(text).match(pattern)
    return found ? [`"${found[0]}" (write: ${usual})`] : []
  })

function assertNone(texts, findingsIn, minimumCount) {
  assert.ok(texts.length >= minimumCount, `only ${texts.length} texts were read`)
  const findings = texts.flatMap(({ where, text }) => findingsIn(text).map((finding) => `${where}: ${finding} in: ${text.trim().slice(0, 120)}`))
  assert.ok(findings.length === 0, `\n${findings.join('\n')}`)
}

await runCases({
  'the checks find bad texts, and pass code and names'() {
    for (const bad of ['Send letter', 'Erase for good', '我的账户', '请先进入候车室']) assert.equal(retiredTermsIn(bad).length, 1, bad)
    for (const good of ['3 to 32 letters or digits', 'See `wish` and wish_not_met', '账户余额']) assert.deepEqual(retiredTermsIn(good), [])
    assert.deepEqual(englishWordsIn('请先 Sign in'), ['Sign', 'in'])
    assert.deepEqual(englishWordsIn('下载 G1 的 PDF，共 {count} 张，见 quotas.toml'), [])
  },
  'web messages use no retired terms': () => assertNone([...webMessages('zh'), ...webMessages('en')], retiredTermsIn, 5000),
  'errors and command help use no retired terms': () => assertNone(referenceTexts, retiredTermsIn, 1000),
  'emails, push messages and permissions use no retired terms': () => assertNone(programTexts, retiredTermsIn, 500),
  'the API description uses no retired terms': () => assertNone(apiTexts(), retiredTermsIn, 1000),
  'the agency cloud has one Chinese term for each thing': () => assertNone(agencyTexts(), (text) => retiredTermsIn(text, agencySynonyms), 1500),
  'Chinese web messages contain no English': () => assertNone(webMessages('zh'), englishWordsIn, 2500),
  'Chinese errors, emails, push messages and permissions contain no English': () =>
    assertNone([...referenceTexts, ...programTexts].filter(({ text }) => hasChinese(text)), englishWordsIn, 400),
})
