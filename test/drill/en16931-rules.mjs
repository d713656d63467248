// CEN's own rules for EN 16931 in UBL, run by Saxon. It needs Java, Maven and libsaxonhe-java.
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { installJars, jvmOptions } from './maven.mjs'
import { newFolder, removeFolder } from './server.mjs'
import { unzip } from './zip-reader.mjs'

const jarDigest = '842998fe45911442b711300ab251e46489a9a5e2ffc02ddefc4293f8784c2662'
const stylesheet = 'external/schematron/1.3.16/ubl/EN16931-UBL-validation.xslt'

async function readStylesheet() {
  const folder = await installJars('en16931', new URL('en16931-pom.xml', import.meta.url))
  const jar = readFileSync(join(folder, readdirSync(folder)[0]))
  if (createHash('sha256').update(jar).digest('hex') !== jarDigest) throw new Error(`the jar in ${folder} has another checksum than expected`)
  return unzip(jar)[stylesheet]
}

function brokenRulesIn(report) {
  if (!report.includes('<svrl:fired-rule')) throw new Error(`no rule was applied: ${report.slice(0, 500)}`)
  return [...report.matchAll(/<svrl:failed-assert[^]*?<svrl:text>([^<]*)/g)].map(([, text]) => text.trim())
}

// For each XML document, the texts of the rules that it breaks, warnings included. One JVM reads them all.
export async function brokenRules(documents) {
  const folder = newFolder('en16931')
  const at = (...names) => join(folder, ...names)
  try {
    for (const name of ['documents', 'reports']) mkdirSync(at(name))
    writeFileSync(at('rules.xslt'), await readStylesheet())
    documents.forEach((xml, index) => writeFileSync(at('documents', `${index}.xml`), xml))
    await promisify(execFile)('java', [...jvmOptions, '-cp', '/usr/share/java/Saxon-HE.jar', 'net.sf.saxon.Transform', `-xsl:${at('rules.xslt')}`, `-s:${at('documents')}`, `-o:${at('reports')}`])
    return documents.map((_, index) => brokenRulesIn(readFileSync(at('reports', `${index}.xml`), 'utf8')))
  } finally {
    removeFolder(folder)
  }
}
