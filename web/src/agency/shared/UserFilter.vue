<script setup lang="ts">
// A username field with suggestions. The model changes once a name is complete, because the server refuses unknown ones.
import { ref, useId, watch } from 'vue'
import { refDebounced } from '@vueuse/core'
import { useResource } from '@/console/composables/useResource'
import FormField from '@/console/ui/FormField.vue'
import { findMembers } from '../modules/offices/api'

defineProps<{ placeholder?: string; error?: string }>()
const user = defineModel<string>({ required: true })

const id = useId()
const typed = ref(user.value)
const query = refDebounced(typed, 200)
const found = useResource((signal) => findMembers(query.value.trim(), 20, signal), { watch: query })
const commit = (): void => void (user.value = typed.value.normalize('NFKC').trim())

watch(user, (name) => (typed.value = name))
</script>

<template>
  <div>
    <FormField v-model="typed" :label="$t('a.ui.user')" :placeholder="placeholder ?? $t('c.ui.all')" :error="error" :list="id" autocomplete="off" autocapitalize="none" @change="commit" />
    <datalist :id="id">
      <option v-for="member in found.data?.members" :key="member.user" :value="member.user" />
    </datalist>
  </div>
</template>
