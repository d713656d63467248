defaults:
  tag: staff
  priority: money
  pool: drafts

operations:
  listDrafts:
    route: GET /api/v1/admin/catalog/drafts
    summary: List catalog drafts
    permission: {zh: 查看草稿列表, en: List catalog drafts, roles: [dispatcher, finance, auditor]}
    responses:
      200:
        description: OK.
        schema:
          type: object
          required: [drafts]
          properties:
            drafts: {type: array, items: {$ref: Draft}}
    errors: [Unauthenticated, Forbidden, Unavailable]

  createDraft:
    route: POST /api/v1/admin/catalog/drafts
    summary: Create a catalog draft
    permission: {zh: 创建草稿, en: Create a catalog draft, roles: [dispatcher]}
    audit: with_response
    askedAgain: another
    body:
      required: true
      schema:
        x-unchecked: [properties]
        type: object
        required: [name]
        additionalProperties: false
        properties:
          name: {type: string}
          comment: {type: string}
    responses:
      201: {description: Created., schema: Draft}
    errors: [BadRequest, Unauthenticated, Forbidden, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

  getDraft:
    route: GET /api/v1/admin/catalog/drafts/{draft}
    summary: Get a draft
    permission: {zh: 查看草稿, en: Get a draft, roles: [dispatcher, finance, auditor]}
    parameters: [DraftId]
    responses:
      200: {description: OK., schema: Draft}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  renameDraft:
    route: PATCH /api/v1/admin/catalog/drafts/{draft}
    summary: Change the name or comment of a draft
    permission: {zh: 修改草稿名称和备注, en: Change the name or comment of a draft, roles: [dispatcher]}
    audit: with_response
    parameters: [DraftId, IfMatch]
    body:
      required: true
      schema:
        x-unchecked: [properties]
        type: object
        additionalProperties: false
        properties:
          name: {type: string}
          comment: {type: string}
    responses:
      200: {description: OK., schema: Draft}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  deleteDraft:
    route: DELETE /api/v1/admin/catalog/drafts/{draft}
    summary: Delete a draft
    permission: {zh: 删除草稿, en: Delete a draft, roles: [dispatcher]}
    audit: with_response
    parameters: [DraftId, IfMatch]
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, PreconditionFailed, Unprocessable, PreconditionRequired, Unavailable]

  uploadDraftFeed:
    route: PUT /api/v1/admin/catalog/drafts/{draft}/feed
    summary: Upload a feed into a draft
    description: "A zip archive of at most 64 MiB. It is imported in the background: the draft shows `progress`, and then `feed.report` or
      `failure`. `If-Match` is needed to replace a feed."
    permission: {zh: 向草稿上传数据, en: Upload a feed into a draft, roles: [dispatcher]}
    audit: with_response
    bodyLimit: 67108864
    parameters:
      - DraftId
      - IfMatch
      - name: format
        in: query
        required: false
        description: "Default: detected from the file names."
        schema: {x-unchecked: [enum], type: string, enum: [gtfs, native, cn]}
      - name: encoding
        in: query
        required: false
        description: "Of all tables, such as `GB18030`. Default: detected."
        schema: {type: string}
      - name: replace
        in: query
        required: false
        description: "`all` also replaces the fares, formations, name and days that the feed does not supply. `edits` only lets the feed
          replace what was changed or added in earlier drafts."
        schema: {x-unchecked: [enum], type: string, enum: [all, edits]}
      - name: agencies
        in: query
        required: false
        description: "The ids or names of the GTFS agencies to import, joined by `|`, or `all`. Default: as in the last import."
        schema: {type: string, x-max-bytes: 4000}
    body: {required: true, content: {application/zip: {schema: {type: string, contentMediaType: application/zip}}}}
    responses:
      202: {description: "Accepted, and stored durably.", schema: Draft}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  deleteDraftFeed:
    route: DELETE /api/v1/admin/catalog/drafts/{draft}/feed
    summary: Remove the feed of a draft
    permission: {zh: 删除草稿中上传的数据, en: Remove the feed of a draft, roles: [dispatcher]}
    audit: with_response
    parameters: [DraftId, IfMatch]
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, PreconditionFailed, Unprocessable, PreconditionRequired, Unavailable]

  listDraftChanges:
    route: GET /api/v1/admin/catalog/drafts/{draft}/changes
    summary: List the edits of a draft
    permission: {zh: 查看草稿的修改, en: List the edits of a draft, roles: [dispatcher, finance, auditor]}
    queryName: DraftListQuery
    parameters:
      - DraftId
      - name: q
        in: query
        required: false
        description: Only items whose key or names contain this text.
        schema: {type: string}
      - name: offset
        in: query
        required: false
        description: Items to skip.
        schema: {x-unchecked: [type], type: integer, minimum: 0, default: 0}
      - name: limit
        in: query
        required: false
        description: Items to return.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - name: cursor
        in: query
        required: false
        description: The `next_cursor` of the page before. It replaces `offset`.
        schema: {type: string}
    responses:
      200:
        description: OK.
        schema:
          x-unchecked: [properties]
          type: object
          required: [items, total]
          properties:
            items: {type: array, items: {$ref: DraftChange}}
            total: {type: integer}
            next_cursor: {type: [string, "null"]}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  discardDraftChange:
    route: DELETE /api/v1/admin/catalog/drafts/{draft}/changes
    summary: Discard an edit of a draft
    permission: {zh: 撤销草稿中的一项修改, en: Discard an edit of a draft, roles: [dispatcher]}
    audit: with_response
    parameters:
      - DraftId
      - IfMatch
      - name: collection
        in: query
        required: true
        description: The collection of the edit.
        schema: {x-unchecked: [enum], $ref: DraftCollection}
      - {name: key, in: query, required: false, description: Its key; none for a document., schema: {type: string}}
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, PreconditionFailed, Unprocessable, PreconditionRequired, Unavailable]

  getDraftCollection:
    route: GET /api/v1/admin/catalog/drafts/{draft}/{collection}
    summary: Get a list or a document of a draft
    permission: {zh: 查看草稿中的列表或设置, en: Get a list or a document of a draft, roles: [dispatcher, finance, auditor]}
    queryName: DraftListQuery
    parameters:
      - DraftId
      - DraftCollection
      - name: q
        in: query
        required: false
        description: Only items whose key or names contain this text.
        schema: {type: string}
      - name: offset
        in: query
        required: false
        description: Items to skip.
        schema: {x-unchecked: [type], type: integer, minimum: 0, default: 0}
      - name: limit
        in: query
        required: false
        description: Items to return.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - name: cursor
        in: query
        required: false
        description: The `next_cursor` of the page before. It replaces `offset`.
        schema: {type: string}
      - name: sort
        in: query
        required: false
        description: "A field to sort by, with `-` before it for descending order. A path such as `stops.depart` takes the first value. Default: the
          key, after the items that have `q` as a whole word."
        schema: {type: string}
      - name: where
        in: query
        required: false
        description: "`field:value`: only items with this value, such as `stops.station:LIS`."
        schema: {type: string}
      - name: edited
        in: query
        required: false
        description: Only items that the draft has edited.
        schema: {x-unchecked: [type], type: boolean}
    responses:
      200:
        description: OK.
        schema:
          anyOf:
            - type: object
              required: [items, total]
              properties:
                items: {type: array, items: {$ref: DraftEntity}}
                total: {type: integer}
                next_cursor: {type: [string, "null"]}
            - {$ref: DraftEntity}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  putDraftDocument:
    route: PUT /api/v1/admin/catalog/drafts/{draft}/{collection}
    summary: Replace a document of a draft
    permission: {zh: 修改草稿中的设置, en: Replace a document of a draft, roles: [dispatcher]}
    audit: with_response
    bodyLimit: 1048576
    parameters: [DraftId, DraftCollection, IfMatch]
    body: DraftValue
    responses:
      200: {description: OK., schema: DraftEntity}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  getDraftEntity:
    route: GET /api/v1/admin/catalog/drafts/{draft}/{collection}/{key}
    summary: Get an entity of a draft
    permission: {zh: 查看草稿中的一项, en: Get an entity of a draft, roles: [dispatcher, finance, auditor]}
    parameters: [DraftId, DraftCollection, DraftKey]
    responses:
      200: {description: OK., schema: DraftEntity}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  putDraftEntity:
    route: PUT /api/v1/admin/catalog/drafts/{draft}/{collection}/{key}
    summary: Create or replace an entity of a draft
    permission: {zh: 添加或修改草稿中的一项, en: Create or replace an entity of a draft, roles: [dispatcher]}
    audit: with_response
    bodyLimit: 1048576
    parameters: [DraftId, DraftCollection, DraftKey, IfMatch]
    body: DraftValue
    responses:
      200: {description: OK., schema: DraftEntity}
      201: {description: Created., schema: DraftEntity}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  deleteDraftEntity:
    route: DELETE /api/v1/admin/catalog/drafts/{draft}/{collection}/{key}
    summary: Delete an entity of a draft
    permission: {zh: 删除草稿中的一项, en: Delete an entity of a draft, roles: [dispatcher]}
    audit: with_response
    parameters: [DraftId, DraftCollection, DraftKey, IfMatch]
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, PreconditionFailed, Unprocessable, PreconditionRequired, Unavailable]

  getDraftStops:
    route: GET /api/v1/admin/catalog/drafts/{draft}/services/{key}/stops
    summary: Get the stops of a service in a draft
    permission: {zh: 查看草稿中班次的停站, en: Get the stops of a service in a draft, roles: [dispatcher, finance, auditor]}
    parameters: [DraftId, DraftKey]
    responses:
      200: {description: OK., schema: DraftStops}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  putDraftStops:
    route: PUT /api/v1/admin/catalog/drafts/{draft}/services/{key}/stops
    summary: Replace the stops of a service in a draft
    permission: {zh: 替换草稿中班次的停站, en: Replace the stops of a service in a draft, roles: [dispatcher]}
    audit: with_response
    bodyLimit: 1048576
    parameters: [DraftId, DraftKey, IfMatch]
    body:
      required: true
      schema:
        x-unchecked: [properties]
        type: object
        required: [stops]
        properties:
          stops: {type: array, items: {$ref: DraftStop}}
    responses:
      200: {description: OK., schema: DraftStops}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  addDraftStop:
    route: POST /api/v1/admin/catalog/drafts/{draft}/services/{key}/stops
    summary: Add a stop in a draft
    permission: {zh: 在草稿中添加停站, en: Add a stop in a draft, roles: [dispatcher]}
    audit: with_response
    askedAgain: same
    parameters:
      - DraftId
      - DraftKey
      - IfMatch
      - name: index
        in: query
        required: false
        description: "Its position, from 0. Default: last."
        schema: {type: integer, minimum: 0}
    body: DraftStop
    responses:
      200: {description: OK., schema: DraftStops}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  putDraftStop:
    route: PUT /api/v1/admin/catalog/drafts/{draft}/services/{key}/stops/{index}
    summary: Change a stop in a draft
    permission: {zh: 在草稿中修改停站, en: Change a stop in a draft, roles: [dispatcher]}
    audit: with_response
    parameters: [DraftId, DraftKey, DraftStopIndex, IfMatch]
    body: DraftStop
    responses:
      200: {description: OK., schema: DraftStops}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        PreconditionRequired,
        Unavailable
      ]

  deleteDraftStop:
    route: DELETE /api/v1/admin/catalog/drafts/{draft}/services/{key}/stops/{index}
    summary: Delete a stop in a draft
    permission: {zh: 在草稿中删除停站, en: Delete a stop in a draft, roles: [dispatcher]}
    audit: with_response
    parameters: [DraftId, DraftKey, DraftStopIndex, IfMatch]
    responses:
      200: {description: OK., schema: DraftStops}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, PreconditionFailed, Unprocessable, PreconditionRequired, Unavailable]

  getDraftDifference:
    route: GET /api/v1/admin/catalog/drafts/{draft}/difference
    summary: Compare a draft with the version in force
    permission: {zh: 比较草稿与现行版本, en: Compare a draft with the active version, roles: [dispatcher, finance, auditor]}
    pool: catalog
    parameters: [DraftId]
    responses:
      200:
        description: OK.
        schema:
          type: object
          required: [difference, revision, parent]
          properties:
            difference: {$ref: CatalogDifference}
            revision: {type: integer}
            parent: {type: integer}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  getDraftImpact:
    route: GET /api/v1/admin/catalog/drafts/{draft}/impact
    summary: Get the impact of a draft on sold tickets
    permission: {zh: 查看草稿对已售车票的影响, en: Get the impact of a draft on sold tickets, roles: [dispatcher, finance, auditor]}
    pool: catalog
    parameters: [DraftId]
    responses:
      200:
        description: OK.
        schema:
          x-unchecked: [properties]
          type: object
          required: [impact, problems, overridden, revision, parent, risks, unsellable]
          properties:
            impact: {$ref: CatalogImpact}
            problems: {type: array, items: {$ref: CatalogProblem}}
            overridden: {type: array, items: {type: string}}
            revision: {type: integer}
            parent: {type: integer}
            risks: {type: array, description: "Of an import, or a draft with a feed.", items: {$ref: ImportRisk}}
            unsellable: {$ref: Unsellable}
            warnings:
              type: array
              description: About extras, passes and vouchers that are already sold. They do not prevent the activation.
              items:
                type: object
                required: [code, detail, detail_zh]
                properties:
                  code: {type: string, examples: [extra_over_capacity]}
                  detail: {type: string}
                  detail_zh: {type: string}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  activateDraft:
    route: POST /api/v1/admin/catalog/drafts/{draft}/activation
    summary: Activate a draft, now or at a set time
    permission: {zh: 使草稿立即或定时生效, en: "Activate a draft, now or at a set time", roles: []}
    audit: with_response
    pool: catalog
    askedAgain: same
    parameters: [DraftId]
    body:
      required: true
      schema:
        x-unchecked: [properties]
        type: object
        required: [revision]
        additionalProperties: false
        properties:
          revision: {type: integer, description: The revision of the draft that was reviewed.}
          parent: {type: integer, description: "The version that was in force then. If given, it must still be in force."}
          at: {type: string, format: date-time, description: "Default: now."}
          comment: {type: string, description: "Of the version. Default: the draft's comment, or its name."}
          on_conflict: {$ref: ConflictPolicy}
          accept:
            type: array
            description: The kinds of `risks` to accept. A draft with a feed and any other risk is refused as `import_unsafe`.
            items: {type: string, enum: [fares, days, capacity, stations, tickets, all]}
    responses:
      200: {description: OK., schema: CatalogActivation}
      202: {description: "Accepted, and stored durably.", schema: Draft}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        NotFound,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        Unavailable
      ]

  cancelDraftActivation:
    route: DELETE /api/v1/admin/catalog/drafts/{draft}/activation
    summary: Cancel the scheduled activation of a draft
    permission: {zh: 取消草稿的定时生效, en: Cancel the scheduled activation of a draft, roles: []}
    audit: with_response
    parameters: [DraftId]
    responses:
      204: {description: Done.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

schemas:
  Draft:
    type: object
    required: [id, name, comment, state, revision, author, created_at, updated_at, changes, feed, progress, schedule, version, failure]
    additionalProperties: false
    properties:
      id: {type: string}
      name: {type: string}
      comment: {type: string}
      state: {type: string, enum: [open, importing, scheduled, activating, activated]}
      revision: {type: integer, description: "Rises with each change. In quotes, it is the draft's ETag."}
      author: {type: [string, "null"], description: "Null: the command line."}
      created_at: {type: string, format: date-time}
      updated_at: {type: string, format: date-time}
      changes: {type: integer, description: The number of edited entities.}
      feed:
        oneOf:
          - type: object
            required: [format]
            properties:
              format: {type: string}
              replaces_all: {type: boolean}
              report: {$ref: ImportReport}
          - {type: "null"}
      progress:
        oneOf:
          - type: object
            required: [percent, stage]
            properties:
              percent: {type: integer}
              stage: {type: string}
          - {type: "null"}
      schedule:
        oneOf:
          - type: object
            required: [at, comment, on_conflict]
            properties:
              at: {type: string, format: date-time}
              comment: {type: string}
              on_conflict: {$ref: ConflictPolicy}
          - {type: "null"}
      version: {type: [integer, "null"], description: The version that it was activated as.}
      failure:
        x-unchecked: [properties]
        oneOf:
          - type: object
            description: Why the last upload or scheduled activation failed.
            required: [during, at, code, detail, detail_zh]
            properties:
              during: {type: string, enum: [upload, activation]}
              at: {type: string, format: date-time}
              code: {type: string}
              detail: {type: string}
              detail_zh: {type: string}
              field: {type: string}
              reason: {type: string}
              remedy: {type: string}
              remedy_zh: {type: string}
              problems: {type: array, items: {$ref: CatalogProblem}}
              conflicts: {type: array, items: {$ref: DraftEntityName}}
              risks: {type: array, description: "Of an import, or a draft with a feed.", items: {$ref: ImportRisk}}
          - {type: "null"}

  DraftChange:
    type: object
    required: [collection, key, edit, conflict, before, after, station_names]
    properties:
      collection: {$ref: DraftCollection}
      key: {type: string}
      edit: {type: string, enum: [added, changed, removed]}
      conflict: {type: boolean, description: Another version has changed the entity since.}
      before:
        type: [object, "null"]
        description: The entity without the edit; null if there is none.
        additionalProperties: true
      after:
        type: [object, "null"]
        description: The entity with the edit; null if it is deleted.
        additionalProperties: true
      station_names:
        type: object
        description: The names of the stations that it refers to, by code.
        additionalProperties: {type: string}
      station_names_en:
        type: object
        description: Their English names, and its own if it is a station.
        additionalProperties: {type: string}

  DraftValue:
    description: The fields of an entity, by collection. Those of its key may be left out.
    anyOf:
      - {$ref: DraftNetwork}
      - {$ref: DraftStation}
      - {$ref: DraftTransferTime}
      - {$ref: DraftSaleTime}
      - {$ref: DraftClass}
      - {$ref: DraftCoachLayout}
      - {$ref: DraftFormation}
      - {$ref: DraftFormationRules}
      - {$ref: DraftCalendar}
      - {$ref: DraftService}
      - {$ref: DraftDeparture}
      - {$ref: DraftFareSettings}
      - {$ref: DraftFare}
      - {$ref: DraftRate}
      - {$ref: DraftDiscount}
      - {$ref: DraftArea}
      - {$ref: DraftAreaFare}
      - {$ref: DraftConditionalFare}
      - {$ref: DraftBands}
      - {$ref: DraftFestival}
      - {$ref: DraftTomlDocument}
      - {$ref: DraftFareRules}
      - {$ref: DraftRuleSet}
      - {$ref: DraftQuotas}
      - {$ref: DraftPassengerType}
      - {$ref: DraftProduct}
      - {$ref: DraftProductOrder}
      - {$ref: DraftOrderDiscounts}
      - {$ref: DraftCarrier}
      - {$ref: DraftLine}
      - {$ref: DraftFarePeriod}
      - {$ref: DraftOwnChange}

  DraftEntity:
    allOf:
      - {$ref: DraftValue}
      - type: object
        required: [key, etag, edit]
        properties:
          key: {type: string, description: For its path.}
          etag: {type: string}
          edit: {type: [string, "null"], description: "`added`, `changed` or `removed` if the draft has edited it."}
          station_names:
            type: object
            description: The names of the stations that it refers to, by code.
            additionalProperties: {type: string}

  DraftStop:
    x-unchecked: [properties]
    type: object
    required: [station]
    properties:
      station: {type: string}
      arrive: {type: [string, "null"], description: "`08:05`; the second day starts at `24:00`."}
      depart: {type: [string, "null"]}
      distance_m: {type: [integer, "null"]}
      km: {type: number, writeOnly: true, description: Instead of `distance_m`.}
      boards: {type: boolean}
      alights: {type: boolean}

  DraftStops:
    type: object
    required: [stops, etag]
    properties:
      stops: {x-unchecked: [type], type: array, items: {$ref: DraftStop}}
      etag: {type: string, description: That of the service.}

  DraftNetwork:
    type: object
    description: "`network`"
    required: [name, currency, zone]
    properties:
      name: {type: string}
      currency: {type: string}
      zone: {type: string}
      url: {type: [string, "null"]}
      country: {type: [string, "null"], description: "ISO 3166-1. Without it, that of the seller or else of the time zone."}
      preset:
        type: string
        description: What a new installation starts with. It is ignored once there is a timetable. The default is `china-railway` for
          CNY, and otherwise `rail`.
        enum: [china-railway, coach, rail]

  DraftStation:
    type: object
    description: "`stations/{code}`"
    required: [name]
    properties:
      code: {type: string}
      name: {type: string}
      name_en: {type: [string, "null"]}
      pinyin: {type: [string, "null"]}
      initials: {type: [string, "null"]}
      city: {type: [string, "null"]}
      zone: {type: [string, "null"]}
      other_names: {type: array, items: {type: string}}
      latitude: {type: [number, "null"]}
      longitude: {type: [number, "null"]}
      address: {type: [string, "null"]}
      directions: {type: [string, "null"]}
      place: {type: array, items: {type: string}, readOnly: true, description: The codes of the other stations of its place.}
      near: {type: string, readOnly: true, description: "If it has a namesake elsewhere, the nearest station."}

  DraftCarrier:
    type: object
    description: "`carriers/{id}`"
    required: [name]
    properties:
      id: {type: string}
      name: {type: string}
      url: {type: [string, "null"]}

  DraftLine:
    type: object
    description: "`lines/{id}`"
    required: [name]
    properties:
      id: {type: string}
      name: {type: string}
      carrier: {type: [string, "null"]}
      route: {type: string, readOnly: true, description: The `route` of its services.}
      kind: {type: [string, "null"], readOnly: true, description: The `kind` of those that a GTFS feed brings.}

  DraftFarePeriod:
    type: object
    description: "`fare-periods/{from}`: a day on which other prices begin. If a draft adds one, its edits of prices apply from that day."
    properties:
      from: {type: string, format: date}
      set_by: {type: string, enum: [operator, source], readOnly: true}
      permille:
        type: integer
        description: The edits are to the latest prices. Where a price between that day and those is another, it rises by this share instead.
      rounding_step: {type: integer, description: Of such a rise.}

  DraftOwnChange:
    type: object
    description: "`own-changes/{collection},{entity}[,{until}]`: something that an import leaves as the operator made it. Saving it with `conflict` false
      keeps the operator's value, and deleting it returns to the source's."
    properties:
      collection: {$ref: DraftCollection}
      entity: {type: [string, "null"], description: Its key. A document has none.}
      until: {type: [string, "null"], format: date, description: "For a price before the latest, its last day."}
      source: {type: [object, "null"], readOnly: true, description: Null if the source lacks it.}
      own: {type: [object, "null"], readOnly: true, description: Null if the operator deleted it.}
      source_amount: {type: integer, readOnly: true, description: "For a fare that the source lacks, its area fare for the same ride."}
      conflict: {type: boolean, description: The source has changed it since.}
      conflict_on: {type: [string, "null"], format: date, readOnly: true}

  DraftTransferTime:
    type: object
    description: "`transfer-times/{from},{to}`"
    properties:
      from: {type: string}
      to: {type: string}
      allowed: {type: boolean}
      minutes: {type: [integer, "null"]}

  DraftSaleTime:
    type: object
    description: "`sale-times/{station}`"
    required: [time]
    properties:
      station: {type: string}
      time: {type: string}

  DraftClass:
    type: object
    description: "`classes/{code}`"
    required: [name_zh, name_en]
    properties:
      code: {type: string}
      name_zh: {type: string}
      name_en: {type: string}
      standing_percent: {type: integer}

  DraftCoachLayout:
    type: object
    description: "`coach-layouts/{type}`"
    required: [blocks]
    properties:
      type: {type: string}
      blocks:
        type: array
        items:
          type: object
          required: [class]
          properties:
            class: {type: string}
            letters: {type: string}
            rows: {type: integer}
            first_row: {type: integer}
            missing: {type: array, items: {type: string}}
            labels: {type: string, enum: [letter, number]}
            berths: {type: string}
            sides: {type: integer}
            compartments: {type: integer}
            numbering: {type: string, enum: [side, berth]}
            seats: {type: array, items: {type: string}}

  DraftFormation:
    type: object
    description: "`formations/{name}`"
    required: [coaches]
    properties:
      name: {type: string}
      coaches:
        type: array
        items:
          type: object
          required: [type]
          properties:
            number: {type: [string, "null"]}
            type: {type: string}

  DraftFormationRules:
    type: object
    description: "`formation-rules`"
    required: [default]
    properties:
      default: {type: string}
      rules:
        type: array
        items:
          type: object
          required: [formation]
          properties:
            kind: {type: [string, "null"]}
            number: {type: [string, "null"]}
            formation: {type: string}

  DraftCalendar:
    type: object
    description: "`calendars/{name}`, and without a name the `days` of a service."
    properties:
      name: {type: string}
      weekdays: {type: array, items: {type: integer, minimum: 1, maximum: 7}, description: 1 is Monday.}
      from: {type: [string, "null"], format: date}
      until: {type: [string, "null"], format: date}
      added: {type: array, items: {type: string, format: date}}
      removed: {type: array, items: {type: string, format: date}}

  DraftService:
    type: object
    description: "`services/{key}`"
    required: [numbers, formation, stops]
    properties:
      numbers: {type: array, items: {type: string}}
      kind: {type: [string, "null"]}
      mode: {type: [string, "null"], enum: [rail, bus, ferry, null], description: "Absent: it follows from the route, the kind or the vehicle."}
      route: {type: [string, "null"]}
      zone: {type: [string, "null"]}
      formation: {type: string}
      calendar: {type: [string, "null"]}
      days:
        description: Instead of `calendar`. A text as in services.csv is accepted too.
        oneOf: [{$ref: DraftCalendar}, {type: string}, {type: "null"}]
      stops: {type: array, items: {$ref: DraftStop}}
      exceptions:
        type: array
        items:
          type: object
          required: [key, date, runs]
          properties:
            key: {type: string}
            date: {type: string, format: date}
            runs: {type: boolean}
        readOnly: true
      service_id: {type: [integer, "null"], readOnly: true}

  DraftDeparture:
    type: object
    description: "`departures/{departure_id}` or `departures/{service},{date}`. What is left out is as in the service."
    properties:
      service: {type: string}
      date: {type: string, format: date}
      runs: {type: boolean}
      formation: {type: [string, "null"]}
      stops: {type: [array, "null"], items: {$ref: DraftStop}}

  DraftFareSettings:
    type: object
    description: "`fare-settings`"
    required: [rounding_step]
    properties:
      assumed: {type: boolean}
      rounding_step: {type: integer}
      conditional_fares:
        type: integer
        readOnly: true
        description: The imported area fares that depend on routes or times. `conditional-fares` lists them.
      currency: {type: string, readOnly: true, description: That of `network`.}
      currency_exponent: {type: integer, readOnly: true}

  DraftFare:
    type: object
    description: "`fares/{from},{to},{class}[,{kind}]`"
    required: [amount]
    properties:
      from: {type: string}
      to: {type: string}
      class: {type: string}
      kind: {type: [string, "null"]}
      amount: {type: integer, description: In minor units.}

  DraftRate:
    type: object
    description: "`rates/{class}[,{kind}]`"
    required: [minor_per_1000_km]
    properties:
      class: {type: string}
      kind: {type: [string, "null"]}
      minor_per_1000_km: {type: integer}
      minimum: {type: integer, description: In minor units.}

  DraftDiscount:
    type: object
    description: "`discounts/{type}`"
    required: [percent]
    properties:
      type: {type: string}
      percent: {type: integer, description: Of the adult price.}

  DraftArea:
    type: object
    description: "`areas/{name}`"
    required: [stations]
    properties:
      name: {type: string}
      stations: {type: array, items: {type: string}}

  DraftAreaFare:
    type: object
    description: "`area-fares/{from},{to}[,{class}[,{type}]]`"
    required: [amount]
    properties:
      from: {type: [string, "null"]}
      to: {type: [string, "null"]}
      class: {type: [string, "null"]}
      type: {type: [string, "null"]}
      amount: {type: integer, description: In minor units.}

  DraftConditionalFare:
    type: object
    description: "`conditional-fares/{from},{to},{class},{type},{condition}[,{number}]`: an imported area fare that depends on lines, times or
      the areas passed. Only its amount can be changed."
    required: [amount]
    properties:
      from: {type: [string, "null"]}
      to: {type: [string, "null"]}
      class: {type: [string, "null"]}
      type: {type: [string, "null"]}
      condition:
        type: [string, "null"]
        description: "Terms joined by `;`: `line:ID`, `via:AREA`, `departs:` or `arrives:` with hours and weekdays, and `other:line`, `other:from`
          or `other:to` for those that no other fare names."
      number: {type: [string, "null"], description: Tells fares with the same conditions apart.}
      amount: {type: integer, description: In minor units.}

  DraftBands:
    type: object
    description: "`bands/{class}[,{kind}[,{berth}]]`"
    required: [rows]
    properties:
      class: {type: string}
      kind: {type: [string, "null"]}
      berth: {type: [string, "null"]}
      rows:
        type: array
        items:
          type: object
          required: [km_from, km_to]
          properties:
            km_from: {type: integer}
            km_to: {type: integer}
            amount: {type: integer, description: In minor units.}
            parts:
              oneOf:
                - type: object
                  properties:
                    seat: {type: integer}
                    fast: {type: integer}
                    air_conditioning: {type: integer}
                    sleeper: {type: integer}
                    fees: {type: integer}
                - {type: "null"}

  DraftFestival:
    type: object
    description: "`festivals/{name}`"
    required: [periods]
    properties:
      name: {type: string}
      periods:
        type: array
        items:
          type: object
          required: [from, until]
          properties:
            from: {type: string, format: date}
            until: {type: string, format: date}

  DraftTomlDocument:
    type: object
    description: "`invoice-terms` and `selling-settings` have the keys of their TOML files, with dates as texts."
    additionalProperties: true

  ImportFinding:
    type: object
    required: [file, line, reason, detail]
    properties:
      file: {type: string}
      line: {type: integer, description: From 1; 0 is the whole file.}
      reason: {type: string}
      detail: {type: string}
      remedy: {type: string}
      remedy_zh: {type: string}
      meaning: {type: string, description: "What `reason` means, in words."}
      meaning_zh: {type: string}

  ImportReport:
    x-unchecked: [properties]
    type: object
    description: What an import read. In a draft, each list has its first 100 findings, and one of every further reason.
    required:
      [
        services,
        runs,
        stops,
        stop_times,
        departures,
        rejected,
        repaired,
        ignored,
        reasons,
        ignored_reasons,
        rows_read,
        encodings,
        formations_assumed,
        fares_assumed,
        findings,
        notes,
        ignored_rows
      ]
    properties:
      services: {type: integer}
      runs: {type: integer}
      stops: {type: integer}
      stop_times: {type: integer}
      departures: {type: integer}
      rejected: {type: integer}
      repaired: {type: integer}
      ignored: {type: integer}
      reasons: {type: object, additionalProperties: {type: integer}}
      ignored_reasons: {type: object, additionalProperties: {type: integer}}
      rows_read: {type: object, additionalProperties: {type: integer}}
      encodings: {type: object, additionalProperties: {type: string}}
      formations_assumed: {type: boolean}
      fares_assumed: {type: boolean}
      findings: {type: array, items: {$ref: ImportFinding}}
      notes: {type: array, items: {$ref: ImportFinding}}
      ignored_rows: {type: array, items: {$ref: ImportFinding}}

  Rounding:
    type: object
    required: [step]
    properties:
      step: {type: integer, description: In minor units.}
      mode: {type: string, enum: [half_up, down, up]}

  DraftFareRules:
    type: object
    properties:
      executed:
        type: object
        properties:
          rounding: {$ref: Rounding}
          floor_percent: {type: integer}
          cap_percent: {type: integer}
      multiplier:
        type: array
        items:
          type: object
          required: [group, permille]
          properties:
            group: {type: string}
            permille: {type: integer}
            name: {type: string}
            on: {type: string, enum: [executed, public]}
            kinds: {type: array, items: {type: string}}
            numbers: {type: array, items: {type: string}}
            classes: {type: array, items: {type: string}}
            travel:
              type: array
              items:
                type: object
                required: [from, until]
                properties:
                  from: {type: string, format: date}
                  until: {type: string, format: date}
            weekdays: {type: string, description: Digits; 1 is Monday.}
            departs:
              type: object
              required: [from, until]
              properties:
                from: {type: string}
                until: {type: string}
            days_ahead:
              type: object
              properties:
                from: {type: integer}
                until: {type: integer, description: Exclusive.}
            load_permille:
              type: object
              properties:
                from: {type: integer}
                until: {type: integer, description: Exclusive.}
      passenger_rule:
        type: array
        items:
          type: object
          required: [type]
          properties:
            type: {type: string, enum: [adult, child, student, disabled]}
            valid_from: {type: string, format: date}
            valid_until: {type: string, format: date}
            kinds: {type: array, items: {type: string}}
            classes: {type: array, items: {type: string}}
            base: {type: string, enum: [public, executed]}
            percent: {type: integer}
            parts: {type: object, additionalProperties: {type: integer}}
            rounding: {$ref: Rounding}
            floor_percent: {type: integer}
            cap_percent: {type: integer}
    description: "`fare-rules`, with the keys of fares.toml."

  DraftRuleSet:
    type: object
    required: [name, valid_from]
    properties:
      name: {type: string}
      valid_from: {type: string, format: date, description: The first day of sale.}
      id: {type: [string, integer]}
      valid_until: {type: string, format: date}
      kinds: {type: array, items: {type: string}}
      numbers: {type: array, items: {type: string}}
      stations: {type: array, items: {type: string}}
      pairs:
        type: array
        items:
          type: object
          required: [ends]
          properties:
            ends: {type: array, items: {type: string}}
      channel: {type: string}
      products: {type: array, description: The codes of fares and passes., items: {type: string}}
      refund:
        type: object
        properties:
          tiers:
            type: array
            items:
              type: object
              required: [at_least, percent]
              properties:
                at_least: {type: string, description: "Before departure: `8d`, `48h` or `30min`."}
                percent: {type: integer}
          days_are: {type: string, enum: [hours, calendar]}
          minimum: {type: integer, description: In minor units.}
          last_moment: {type: string, description: "The deadline before departure: `2h` or `30min`."}
          last_moment_from:
            type: array
            items:
              type: object
              required: [stations]
              properties:
                stations: {type: array, items: {type: string}}
                last_moment: {type: string}
          rounding: {$ref: Rounding}
          changed_tickets: {type: string, enum: [allowed, refused]}
          eight_day_stain_percent: {type: integer}
          festival_stain_percent: {type: integer}
        description: "Absent: no refunds."
      change:
        type: object
        properties:
          times: {type: string, enum: [once, never, any]}
          tiers:
            type: array
            items:
              type: object
              required: [percent]
              properties:
                percent: {type: integer}
                when: {type: string, enum: [before_departure, after_departure]}
                at_least: {type: string, description: "Before departure: `8d`, `48h` or `30min`."}
                to_day: {type: string, enum: [any, not_later, later]}
                base: {type: string, enum: [lower, old, difference]}
          last_moment: {type: string, description: "The deadline before departure: `2h` or `30min`."}
          last_moment_from:
            type: array
            items:
              type: object
              required: [stations]
              properties:
                stations: {type: array, items: {type: string}}
                last_moment: {type: string}
          rounding: {$ref: Rounding}
          after_departure: {type: string, enum: [refused, until_day_ends]}
          cheaper: {type: string, enum: [whole, by_refund_tiers]}
          difference_percent_departed: {type: integer}
          difference_minimum: {type: integer, description: In minor units.}
          boarding_station: {type: string, enum: [kept, free]}
          destination: {type: string, enum: [kept, free]}
          destination_at_least: {type: string, description: "Before departure: `8d`, `48h` or `30min`."}
          stain_at_least: {type: string, description: "Before departure: `8d`, `48h` or `30min`."}
          festival: {type: string}
        description: "Absent: no changes."
      position: {type: integer, readOnly: true, description: Sets with a lower one are tried first.}
      locked: {type: boolean, readOnly: true, description: "It has been in force, so only `valid_until` can change."}
    description: "`rule-sets/{id}`, with the keys of a set in rules.toml."

  DraftPassengerType:
    type: object
    description: "`passenger-types/{type}`, with the columns of passengers.csv."
    required: [percent]
    properties:
      type: {type: string}
      name_zh: {type: [string, "null"]}
      name_en: {type: [string, "null"]}
      percent: {type: integer, description: Of the adult price.}
      age_min: {type: [integer, "null"]}
      age_max: {type: [integer, "null"], description: Included.}
      proof_zh: {type: [string, "null"]}
      proof_en: {type: [string, "null"]}
      needs_companion: {type: [boolean, "null"], description: "Null for `child`: the selling settings decide."}
      trips_per_year: {type: [integer, "null"], description: "0: any. Null for `student`: the selling settings decide."}

  DraftProduct:
    type: object
    description: "`products/{code}`, with the keys of a product in products.toml."
    properties:
      code: {type: string}
      kind: {type: string, enum: [fare, extra, pass, gift_card]}
      name_zh: {type: string}
      name_en: {type: string}
      description_zh: {type: string}
      description_en: {type: string}
      on_sale: {type: boolean}
      default: {type: boolean, description: Setting it also edits the fare that was the default.}
      percent: {type: integer}
      amount: {type: integer, description: In minor units.}
      capacity: {type: integer}
      discounts: {type: boolean}
      category: {type: string, enum: [other, luggage, bicycle, pet, wheelchair, seat_choice]}
      per_ticket_max: {type: integer}
      seats: {type: array, items: {type: string}}
      rides: {type: integer}
      valid_days: {type: integer}
      refund_fee_percent: {type: integer}
      without_reservation: {type: boolean}
      kinds: {type: array, items: {type: string}}
      numbers: {type: array, items: {type: string}}
      classes: {type: array, items: {type: string}}
      stations: {type: array, items: {type: string}}
      areas: {type: array, items: {type: string}}
      passenger_types: {type: array, items: {type: string}}
      channels: {type: array, items: {type: string}}
      days_ahead_min: {type: integer}
      sold_from: {type: string, format: date}
      sold_until: {type: string, format: date}
      travel_from: {type: string, format: date}
      travel_until: {type: string, format: date}

  DraftProductOrder:
    type: object
    description: "`product-order`"
    required: [codes]
    properties:
      codes: {type: array, description: Products that are not listed follow. Unknown codes are ignored., items: {type: string}}

  DraftOrderDiscounts:
    type: object
    description: "`order-discounts`, with the keys of `[discounts]` in products.toml."
    properties:
      return_percent: {type: integer}
      group:
        type: array
        items:
          type: object
          required: [passengers_min, percent]
          properties:
            passengers_min: {type: integer}
            percent: {type: integer}

  DraftQuotas:
    type: object
    properties:
      channels: {type: array, items: {type: string}}
      plan:
        type: array
        items:
          type: object
          required: [name, version]
          properties:
            name: {type: string}
            version: {type: integer}
            kind: {type: string}
            number: {type: string}
            from: {type: string, format: date}
            until: {type: string, format: date}
            policy: {type: string, enum: [first_come, bid_prices]}
            protect:
              type: array
              items:
                type: object
                properties:
                  class: {type: string}
                  min_segments: {type: integer}
                  boards_at: {type: array, items: {type: string}}
                  channels: {type: array, items: {type: string}}
                  part: {type: array, items: {type: string}}
                  seats: {type: integer}
                  percent: {type: integer}
                  release:
                    type: array
                    items:
                      type: object
                      required: [hours, left_percent]
                      properties:
                        hours: {type: integer}
                        left_percent: {type: integer}
    description: "`quotas`, with the keys of quotas.toml."
