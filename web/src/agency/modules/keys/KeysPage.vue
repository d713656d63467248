<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { confirmAction } from '@/console/composables/confirm'
import { useResource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import type { MenuAction } from '@/console/ui/ActionMenu.vue'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { useMembership } from '../../shared/membership'
import UserFilter from '../../shared/UserFilter.vue'
import { changeKey, deleteKey, listKeys, type ApiKey, type Secrets } from './api'
import KeyCard from './KeyCard.vue'
import KeyDialog from './KeyDialog.vue'
import RotateDialog from './RotateDialog.vue'
import SampleRequest from './SampleRequest.vue'
import SecretsDialog from './SecretsDialog.vue'
import TestCallbackDialog from './TestCallbackDialog.vue'

const { t } = useI18n()
const access = useAccessStore()
const membership = useMembership()
const state = useUrlState({ user: '', add: '' })
const isStaff = access.may('listMemberKeys')
const user = computed(() => (isStaff ? state.user : ''))
const loaded = useResource(async (signal) => ({ user: user.value, keys: await listKeys(user.value, signal) }), { watch: user })
// While another user's keys load, or if there is no such user, the last one's must not show.
const keys = computed(() => ({ ...loaded, data: loaded.data?.user === user.value ? loaded.data.keys : undefined }))

const may = (permission: string): boolean => !user.value || access.may(permission)
const hasOwner = computed(() => user.value !== '' || membership.data !== null)
const mayAdd = computed(() => hasOwner.value && may('addMemberKey'))

const open = shallowRef<{ dialog: 'edit' | 'rotate' | 'test'; key: ApiKey }>()
const secrets = shallowRef<Secrets>()

function close(): void {
  open.value = undefined
  state.add = ''
}

function onSaved(shownOnce?: Secrets): void {
  close()
  secrets.value = shownOnce
  void loaded.reload()
}

async function confirm(action: 'enable' | 'disable' | 'delete', key: ApiKey): Promise<void> {
  await confirmAction({
    heading: t(`a.keys.${action}.heading`, { name: key.name }),
    text: t(`a.keys.${action}.text`),
    action: t(`a.keys.${action}.action`),
    danger: action !== 'enable',
    run: () => (action === 'delete' ? deleteKey(user.value, key.key_id) : changeKey(user.value, key.key_id, { enabled: action === 'enable' })),
  })
  await loaded.reload()
}

function actionsOf(key: ApiKey): (MenuAction | false)[] {
  const toggle = key.enabled ? 'disable' : 'enable'
  return [
    may('changeMemberKey') && { text: t('c.ui.edit'), run: () => (open.value = { dialog: 'edit', key }) },
    may('renewMemberSecret') && { text: t('a.keys.rotate.action'), run: () => (open.value = { dialog: 'rotate', key }) },
    may('changeMemberKey') && { text: t(`a.keys.${toggle}.action`), run: () => confirm(toggle, key) },
    may('dropMemberKey') && { text: t('a.keys.delete.action'), danger: true, run: () => confirm('delete', key) },
  ]
}
</script>

<template>
  <ConsolePage :description="t('a.keys.description')">
    <template #actions>
      <UiButton v-if="mayAdd" variant="primary" @click="state.add = '1'">{{ t('a.keys.add') }}</UiButton>
    </template>
    <FilterBar v-if="isStaff"><UserFilter v-model="state.user" :placeholder="t('a.keys.mine')" /></FilterBar>
    <AsyncContent
      v-slot="{ data }"
      :of="keys"
      :empty="keys.data?.length === 0"
      :empty-heading="t('a.keys.empty')"
      :empty-text="t(hasOwner ? 'a.keys.emptyText' : isStaff ? 'a.keys.chooseUser' : 'a.keys.noMember')"
    >
      <div class="grid gap-4 xl:grid-cols-2">
        <KeyCard
          v-for="key in data"
          :key="key.key_id"
          :api-key="key"
          :user="user"
          :actions="actionsOf(key)"
          :may-test="may('testMemberCallback')"
          @test="open = { dialog: 'test', key }"
        />
      </div>
    </AsyncContent>
    <SampleRequest />

    <KeyDialog v-if="state.add && mayAdd" :user="user" @saved="onSaved" @close="close" />
    <KeyDialog v-else-if="open?.dialog === 'edit'" :user="user" :api-key="open.key" @saved="onSaved" @close="close" />
    <RotateDialog v-else-if="open?.dialog === 'rotate'" :user="user" :api-key="open.key" @saved="onSaved" @close="close" />
    <TestCallbackDialog v-else-if="open?.dialog === 'test'" :user="user" :api-key="open.key" @close="close" />
    <SecretsDialog v-if="secrets" :secrets="secrets" @close="secrets = undefined" />
  </ConsolePage>
</template>
