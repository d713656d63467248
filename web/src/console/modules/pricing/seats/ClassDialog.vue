<script setup lang="ts">
import { reactive } from 'vue'
import { keyOf } from '../../catalog/api'
import type { Entity, Values } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import TextInput from '../form/TextInput.vue'

const { entity } = defineProps<{ entity?: Entity<'classes'> }>()

const draft = useWorkingDraft()
const value = reactive<Values['classes']>({ name_zh: '', name_en: '', standing_percent: 0, ...entity })
const save = () => draft.save('classes', entity?.key ?? keyOf(value.code?.trim()), value, entity?.etag)
</script>

<template>
  <DraftDialog :heading="$t(entity ? 'c.pricing.class' : 'c.pricing.classes.add')" :save="save">
    <TextInput v-model="value.code" path="code" :label="$t('c.pricing.classes.code')" :hint="$t('c.pricing.classes.codeHint')" :disabled="!!entity" required />
    <TextInput v-model="value.name_zh" path="name_zh" :label="$t('c.pricing.classes.nameZh')" required />
    <TextInput v-model="value.name_en" path="name_en" :label="$t('c.pricing.classes.nameEn')" required />
    <NumberInput v-model="value.standing_percent" path="standing_percent" :label="$t('c.pricing.classes.standing')" :hint="$t('c.pricing.classes.standingHint')" :max="100" />
  </DraftDialog>
</template>
