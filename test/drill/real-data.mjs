// Real feeds, which are not in the repository. CHEPIAO_SHARED_DATA names their folder.
import { existsSync } from 'node:fs'
import { join } from 'node:path'

/** @param {string} name @returns {string | undefined} the path of that file or folder, if this machine has it */
export function realData(name) {
  const folder = process.env.CHEPIAO_SHARED_DATA
  return folder && existsSync(join(folder, name)) ? join(folder, name) : undefined
}

/** @param {string} name @returns {string} why a test that needs it is skipped */
export const missingData = (name) => `no ${name}: set CHEPIAO_SHARED_DATA to the folder that holds it`
