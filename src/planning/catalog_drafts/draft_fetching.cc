// The draft service's part in importing a timetable that the server has fetched.

#include <algorithm>

#include <spdlog/spdlog.h>

#include "catalog/feed/feed_source.h"
#include "planning/catalog_drafts/draft_failure.h"
#include "planning/catalog_drafts/draft_service.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_drafts/safe_part.h"
#include "planning/catalog_versions/bundle_files.h"
#include "planning/catalog_versions/import_report_json.h"
#include "platform/crypto/hash.h"
#include "platform/text/hex.h"

namespace chepiao {

namespace {

// Of the files, because a site that zips them on request sends other bytes each time.
std::string content_digest(std::filesystem::path const& archive) {
  auto const source = open_zip_feed(archive, {}, feed_content::tables_and_toml);
  auto hash = sha256{};
  auto buffer = std::vector<char>(std::size_t{1} << 16U);
  for (auto const& file : source->files()) {
    hash.update(fmt::format("{} {}\n", file.name, file.bytes));
    auto const content = source->open(file.name);
    while (auto const size = content->read(buffer)) {
      hash.update(std::string_view{buffer.data(), size});
    }
  }
  return to_hex(hash.finish());
}

}  // namespace

draft_result<void> draft_service::import_fetched(std::string const& name,
                                                 std::string_view archive) {
  auto feed = store_.add_feed(archive);
  // Whoever publishes a timetable does not decide on fees, quotas or invoices.
  feed.keeps_terms = true;
  auto added = draft_result<shared_draft>{};
  try {
    auto const digest = content_digest(store_.request_for(feed).source);
    added = fetched_before(digest);
    if (*added == nullptr) added = add_fetched(name, feed, digest);
  } catch (unusable_feed const& wrong) {
    added = std::unexpected{feed_error(wrong.code(), wrong.what())};
  } catch (import_cancelled const&) {
    added = refuse(refusal_code::stopping);
  } catch (...) {
    store_.drop_feed(feed);
    throw;
  }
  if (!added || !(*added)->feed || (*added)->feed->folder != feed.folder) store_.drop_feed(feed);
  auto source = TRY(added);
  auto lock = std::unique_lock{edit_mutex_};
  source = TRY(store_.get(source->id));
  // Staff may have rolled back an activated one, or be preparing an open one.
  auto const is_left_alone = [this](draft const& d) {
    return d.is_activated() || d.revision > 1 || d.schedule || activity(d.id).is_activating;
  };
  for (auto const& each : store_.list()) {
    if (each->id != source->id && !each->fetched_digest.empty() && !is_left_alone(*each)) {
      store_.remove(each->id);
    }
  }
  if (is_left_alone(*source)) {
    return {};
  }
  auto const outcome = TRY(activate_locked(source, {}, lock, std::nullopt));
  if (outcome && outcome->version) {
    spdlog::info("the fetched timetable is catalog version {}",
                 std::to_underlying(outcome->version->number));
    return {};
  }
  auto error = outcome ? error_of(*outcome) : draft_error{outcome.error()};
  auto changed = *source;
  // Once is enough, and staff may have rolled it back.
  if (outcome && changed.applied_in_part.empty()) {
    while_activating(changed.id, lock, [&] { apply_safe_part(changed, *outcome); });
  }
  if (auto const& part = changed.applied_in_part; !part.empty()) {
    error.cause_en = fmt::format("{}. {}", text_in(part, "en"), error.cause_en);
    error.cause_zh = fmt::format("{}。{}", text_in(part, "zh"), error.cause_zh);
  }
  changed.failure = failure_json(error, "activation", time_.now());
  TRY(store_.save(std::move(changed)));
  return std::unexpected{error};
}

void draft_service::apply_safe_part(draft& waiting, activation_outcome const& refused) {
  auto built = build(std::make_shared<draft const>(waiting));
  auto const part =
      built ? safe_part_of(built->content, built->parent.content, refused) : std::nullopt;
  if (!part || bundle_digest(encode_bundle(part->content)) == built->parent.info.digest) {
    return;
  }
  auto const outcome =
      versions_.activate({.content = part->content,
                          .parent = built->parent.info.number,
                          .origin = {.source = version_source::import,
                                     .comment = waiting.name + ", without what is disputed"},
                          .guard = import_guard{}});
  if (!outcome || !outcome->version) {
    spdlog::warn("no part of the fetched timetable was applied: {}",
                 (outcome ? error_of(*outcome) : draft_error{outcome.error()}).cause_en);
    return;
  }
  auto const number = std::to_underlying(outcome->version->number);
  waiting.feed.value().uploaded_onto = outcome->version->number;
  waiting.applied_in_part = {
      {"en",
       fmt::format(
           "Version {} has what was safe{}. Departures closed for sale until you decide: {}",
           number, part->holds_prices ? ", but not the new prices" : "", part->closed_departures)},
      {"zh",
       fmt::format("无争议的部分已作为版本 {} 生效{}。在您作出决定前暂停售票的班次：{} 个", number,
                   part->holds_prices ? "，新票价暂未采用" : "", part->closed_departures)}};
}

shared_draft draft_service::fetched_before(std::string const& digest) const {
  for (auto const& each : store_.list()) {
    if (each->fetched_digest == digest) {
      return each;
    }
    if (each->is_activated() && !each->fetched_digest.empty()) {
      break;
    }
  }
  return nullptr;
}

draft_result<shared_draft> draft_service::add_fetched(std::string const& name,
                                                      draft_feed feed,
                                                      std::string const& digest) {
  feed.format = detect_format(store_.request_for(feed).source);
  auto const onto = versions_.in_force();
  auto const made = TRY(feeds_.import(feed, onto, [this](int, std::string const&) {
    if (is_stopping_) throw import_cancelled{};
  }));
  auto record = draft{.id = {},
                      .name = name,
                      .created_at = time_.now(),
                      .updated_at = time_.now(),
                      .fetched_digest = digest};
  if (bundle_digest(encode_bundle(made.bundle)) == onto.info.digest) {
    // Remembered, or it would undo the next change that staff make.
    record.activated_as = onto.info.number;
  } else {
    feed.uploaded_onto = onto.info.number;
    feed.report = import_report_json(made.report);
    record.feed = std::move(feed);
  }
  auto const lock = std::scoped_lock{edit_mutex_};
  return store_.add(std::move(record));
}

}  // namespace chepiao
