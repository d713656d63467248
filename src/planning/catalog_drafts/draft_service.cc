#include "planning/catalog_drafts/draft_service.h"

#include <algorithm>
#include <exception>
#include <tuple>
#include <utility>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

#include "catalog/feed/cell_values.h"
#include "planning/catalog_drafts/draft_failure.h"
#include "planning/catalog_drafts/draft_preset.h"
#include "planning/catalog_drafts/refusals.h"
#include "planning/catalog_versions/catalog_json.h"
#include "planning/catalog_versions/import_report_json.h"
#include "planning/catalog_versions/refusals.h"
#include "platform/base/failure.h"
#include "platform/base/guarded_clock.h"
#include "platform/text/utf8.h"
#include "sales/command/refusals.h"

namespace chepiao {
namespace {

constexpr auto kActivationRetryWait = seconds{10};
constexpr auto kActivationRetryTime = std::chrono::minutes{5};

bool may_succeed_later(refusal_id code) {
  return row_of(code).http_status == 503 || code == refusal_code::catalog_outdated;
}

draft_result<void> check_parent(stored_version const& in_force,
                                std::optional<catalog_version> reviewed) {
  if (reviewed && *reviewed != in_force.info.number) {
    auto const now = std::to_underlying(in_force.info.number);
    return reject(
        {refusal_code::catalog_outdated, "parent"},
        fmt::format("Version {} is in force now; review the difference, and send it as parent",
                    now),
        fmt::format("现行版本已是 {}，请重新查看差异，并在 parent 中填写该版本号", now));
  }
  return {};
}

// A feed may replace any service, so it could silently undo an import since its upload.
std::optional<catalog_version> parent_required(draft const& d, reviewed_draft const& seen) {
  return seen.parent || !d.feed ? seen.parent : d.feed->uploaded_onto;
}

draft_error unexpected_error(refusal_id code, std::exception const& cause) {
  auto const text = shortened(repaired_utf8(cause.what()), 1000);
  return {code, "The draft cannot be activated: " + text, fmt::format("草稿无法生效（{}）", text)};
}

}  // namespace

draft_result<void> precondition::check(std::string_view tag) const {
  if (!if_match && !must_be_new && !tag.empty()) {
    return refuse(refusal_code::precondition_required);
  }
  // A proxy that compresses makes a tag weak, and a shell drops its quotes.
  auto const names_tag = [&](std::string_view given) {
    given.remove_prefix(given.starts_with("W/") ? 2 : 0);
    return given == "*" || given == tag || given == tag.substr(1, tag.size() - 2);
  };
  auto const matches =
      !if_match || (!tag.empty() && std::ranges::any_of(split_list(*if_match), names_tag));
  if (!matches || (must_be_new && !tag.empty())) return refuse(refusal_code::precondition_failed);
  return {};
}

std::string draft_tag(draft const& d) {
  return fmt::format("\"{}\"", d.revision);
}

draft_service::draft_service(parts const& with)
    : versions_{with.versions},
      time_{with.time},
      store_{with.files, with.data_folder, with.random},
      feeds_{store_, versions_, time_, with.scratch},
      editor_{{.threads = 1, .queue_max = 64, .name = "drafts", .niceness = 10}},
      importer_{{.threads = 1, .queue_max = 256, .name = "draft-import", .niceness = 19}} {}

void draft_service::start(bool with_timer) {
  for (auto const& each : store_.list()) {
    auto const lock = std::lock_guard{edit_mutex_};
    if (!close_if_activated(*each) && each->upload) {
      // It is not resumed, because it may be what stopped the server.
      auto error = draft_error{refusal_code::feed_unusable,
                               "The server stopped during the import; upload the feed again",
                               "导入期间服务器已停止，请重新上传"};
      error.details["reason"] = "import_interrupted";
      finish_upload(each->id, *each->upload, error);
    }
  }
  if (with_timer) {
    timer_.start([this] { return on_timer(); });
  }
}

void draft_service::stop() {
  is_stopping_ = true;
  timer_.stop();
  editor_.stop();
  importer_.stop();
}

bool draft_service::run(std::move_only_function<void()> work) {
  return editor_.run(urgency::money, std::move(work));
}

draft_activity draft_service::activity(std::string const& id) const {
  auto const lock = std::lock_guard{activity_mutex_};
  auto const found = activities_.find(id);
  return found == activities_.end() ? draft_activity{} : found->second;
}

void draft_service::set_activity(std::string const& id, std::optional<draft_activity> now) {
  auto const lock = std::lock_guard{activity_mutex_};
  if (now) {
    activities_[id] = *std::move(now);
  } else {
    activities_.erase(id);
  }
}

draft_result<draft> draft_service::editable(std::string const& id) const {
  auto const found = TRY(store_.get(id));
  if (found->is_activated()) {
    auto const version = std::to_underlying(found->activated_as);
    return reject(refusal_code::draft_locked,
                  fmt::format("The draft has been activated as version {}", version),
                  fmt::format("该草稿已作为版本 {} 生效", version));
  }
  if (activity(id).is_activating) {
    return reject(refusal_code::draft_locked, "The draft is being activated", "该草稿正在生效");
  }
  if (found->schedule) {
    return reject(refusal_code::draft_locked,
                  "The draft is scheduled; cancel its activation to change it",
                  "该草稿已定时生效，请先取消定时再修改");
  }
  if (found->upload) {
    return reject(refusal_code::draft_locked, "The draft's feed is being imported",
                  "正在导入该草稿的文件");
  }
  return *found;
}

draft_result<shared_draft> draft_service::save_revision(draft changed) {
  ++changed.revision;
  changed.updated_at = time_.now();
  return store_.save(std::move(changed));
}

draft_result<shared_draft> draft_service::create(std::string name,
                                                 std::string comment,
                                                 account_id author) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto const now = time_.now();
  return store_.add({.id = {},
                     .name = std::move(name),
                     .comment = std::move(comment),
                     .author = author,
                     .created_at = now,
                     .updated_at = now});
}

draft_result<shared_draft> draft_service::describe(std::string const& id,
                                                   precondition const& expected,
                                                   std::optional<std::string> const& name,
                                                   std::optional<std::string> const& comment) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = TRY(editable(id));
  TRY(expected.check(draft_tag(changed)));
  changed.name = name.value_or(changed.name);
  changed.comment = comment.value_or(changed.comment);
  return save_revision(std::move(changed));
}

draft_result<void> draft_service::remove(std::string const& id, precondition const& expected) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto const found = TRY(store_.get(id));
  auto const may_go = found->is_activated() || found->upload;
  if (!may_go) TRY(editable(id));
  TRY(expected.check(draft_tag(*found)));
  store_.remove(id);
  return {};
}

draft_result<shared_draft> draft_service::upload(std::string const& id,
                                                 precondition const& expected,
                                                 std::string_view archive,
                                                 std::optional<feed_format> format,
                                                 draft_feed const& options) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = TRY(editable(id));
  if (changed.feed || expected.if_match) {
    TRY(expected.check(draft_tag(changed)));
  }
  auto feed = store_.add_feed(archive);
  try {
    feed.format = format ? *format : detect_format(store_.request_for(feed).source);
    feed.encoding = options.encoding;
    feed.replaces_all = options.replaces_all;
    feed.discards_edits = options.discards_edits;
    feed.agencies = options.agencies;
    if (auto const* const preset = chosen_preset(changed.edits);
        preset != nullptr && is_new_installation(versions_.in_force().content)) {
      feed.preset = preset->code;
    }
    changed.upload = feed;
    changed.failure = {};
    auto saved = TRY(store_.save(std::move(changed)));
    // The queue has room for many times the drafts, so it refuses only after stop().
    importer_.run(urgency::money, [this, id, feed] { import_upload(id, feed); });
    return saved;
  } catch (unusable_feed const& wrong) {
    store_.drop_feed(feed);
    return std::unexpected{feed_error(wrong.code(), wrong.what())};
  }
}

void draft_service::import_upload(std::string const& id, draft_feed feed) {
  auto const is_wanted = [&] {
    return !is_stopping_ && std::ranges::count(store_.list(), id, &draft::id) > 0;
  };
  auto failure = std::optional<draft_error>{};
  try {
    auto const progress = [&](int percent, std::string const& stage) {
      if (!is_wanted()) {
        throw import_cancelled{};
      }
      set_activity(id, draft_activity{.percent = percent, .stage = stage});
    };
    auto const onto = versions_.in_force();
    feed.uploaded_onto = onto.info.number;
    if (auto const made = feeds_.import(feed, onto, progress)) {
      feed.report = import_report_json(made->report);
    } else {
      failure = made.error();
    }
  } catch (std::exception const& error) {
    failure = feed_error("import_failed", error.what());
  }
  auto const lock = std::lock_guard{edit_mutex_};
  set_activity(id, std::nullopt);
  if (is_wanted()) {
    finish_upload(id, std::move(feed), failure);
  }
}

void draft_service::finish_upload(std::string const& id,
                                  draft_feed feed,
                                  std::optional<draft_error> const& failure) {
  auto changed = *store_.get(id).value();
  changed.upload.reset();
  try {
    if (failure) {
      spdlog::warn("the upload to draft {} was refused: {}", id, failure->cause_en);
      changed.failure = failure_json(*failure, "upload", time_.now());
    } else {
      changed.feed = std::move(feed);
    }
    auto const saved =
        failure ? store_.save(std::move(changed)) : save_revision(std::move(changed));
    if (!saved) {
      spdlog::error("the upload to draft {} cannot be saved: {}", id, saved.error().cause_en);
    }
  } catch (std::system_error const& error) {
    spdlog::error("the upload to draft {} cannot be saved: {}", id, error.what());
  }
}

draft_result<boost::json::object> draft_service::feed_report(std::string const& id) {
  auto const found = TRY(store_.get(id));
  if (!found->feed) return refuse(refusal_code::unknown_entity);
  return import_report_json(TRY(feeds_.import(*found->feed, versions_.in_force(), {})).report,
                            import_report::kListedMax);
}

draft_result<void> draft_service::remove_feed(std::string const& id, precondition const& expected) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = TRY(editable(id));
  if (!changed.feed) return refuse(refusal_code::unknown_entity);
  TRY(expected.check(draft_tag(changed)));
  changed.feed.reset();
  TRY(save_revision(std::move(changed)));
  return {};
}

draft_result<draft_service::built_draft> draft_service::build(std::string const& id) {
  return build(TRY(readable(id)));
}

draft_result<draft_service::built_draft> draft_service::build(shared_draft source) {
  auto parent = versions_.in_force();
  auto base = source->feed ? TRY(feeds_.bundle_of(*source->feed, parent)) : parent.content;
  auto content = TRY(draft_view(std::move(base), source->edits, time_.now()).build());
  return built_draft{std::move(source), std::move(parent), std::move(content)};
}

draft_result<draft> draft_service::reviewed(reviewed_draft const& seen) const {
  auto found = TRY(editable(seen.id));
  if (found.revision != seen.revision) {
    return reject({refusal_code::precondition_failed, "revision"},
                  fmt::format("The draft is at revision {} now; review it again", found.revision),
                  fmt::format("草稿已修改为第 {} 版，请重新审核", found.revision));
  }
  if (!found.feed && found.edits.empty()) return refuse(refusal_code::draft_empty);
  return found;
}

// The version is the record that counts: the server may have stopped before the draft was closed.
bool draft_service::close_if_activated(draft const& d) {
  auto const versions = versions_.list();
  auto const made = std::ranges::find(versions, d.id, [](auto const& v) { return v.origin.draft; });
  if (made == versions.end() || d.is_activated()) {
    return d.is_activated();
  }
  try {
    // Only edits can make a draft too large.
    std::ignore = store_.save({.id = d.id,
                               .name = d.name,
                               .comment = d.comment,
                               .author = d.author,
                               .created_at = d.created_at,
                               .updated_at = made->created_at,
                               .revision = d.revision,
                               .activated_as = made->number,
                               .fetched_digest = d.fetched_digest});
  } catch (std::system_error const& error) {
    spdlog::error("draft {} was activated, but cannot be marked so: {}", d.id, error.what());
  }
  return true;
}

// Unlocks meanwhile, so that other drafts can be edited.
void draft_service::while_activating(std::string const& id,
                                     std::unique_lock<std::mutex>& lock,
                                     std::function<void()> const& work) {
  set_activity(id, draft_activity{.is_activating = true});
  lock.unlock();
  auto const finish = [&] {
    lock.lock();
    set_activity(id, std::nullopt);
  };
  try {
    work();
  } catch (...) {
    finish();
    throw;
  }
  finish();
}

draft_result<result<activation_outcome>> draft_service::activate_locked(
    shared_draft const& source,
    draft_schedule const& how,
    std::unique_lock<std::mutex>& lock,
    std::optional<catalog_version> parent) {
  if (close_if_activated(*source)) return refuse(refusal_code::draft_locked);
  auto const attempt = [&]() -> draft_result<result<activation_outcome>> {
    auto built = TRY(build(source));
    TRY(check_parent(built.parent, parent));
    auto const& fallback = source->comment.empty() ? source->name : source->comment;
    return versions_.activate({.content = std::move(built.content),
                               .parent = built.parent.info.number,
                               .origin = {.source = version_source::draft,
                                          .author = how.author,
                                          .comment = how.comment.empty() ? fallback : how.comment,
                                          .draft = source->id},
                               .on_conflict = how.on_conflict,
                               .guard = source->guard(how.accepted)});
  };
  auto outcome = draft_result<result<activation_outcome>>{};
  while_activating(source->id, lock, [&] { outcome = attempt(); });
  close_if_activated(*source);
  return outcome;
}

draft_result<result<activation_outcome>> draft_service::activate(reviewed_draft const& seen,
                                                                 draft_schedule const& how) {
  auto lock = std::unique_lock{edit_mutex_};
  auto const source = std::make_shared<draft const>(TRY(reviewed(seen)));
  return activate_locked(source, how, lock, parent_required(*source, seen));
}

draft_result<shared_draft> draft_service::schedule(reviewed_draft const& seen,
                                                   draft_schedule const& how) {
  if (how.at <= time_.now()) {
    return reject_field("at", "at must be in the future; leave it out to activate now",
                        "at 应为将来的时间；立即生效请不要填写");
  }
  auto lock = std::unique_lock{edit_mutex_};
  auto source = std::make_shared<draft const>(TRY(reviewed(seen)));
  lock.unlock();
  auto const built = TRY(build(std::move(source)));
  TRY(check_parent(built.parent, parent_required(*built.source, seen)));
  if (auto problems = versions_.check(built.content); !problems.empty()) {
    return std::unexpected{
        error_of({.version = {}, .problems = std::move(problems), .impact = {}, .overridden = {}})};
  }
  lock.lock();
  auto changed = TRY(reviewed(seen));
  changed.schedule = how;
  changed.failure = {};
  auto saved = TRY(store_.save(std::move(changed)));
  timer_.ring();
  return saved;
}

draft_result<void> draft_service::cancel_schedule(std::string const& id) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto changed = *TRY(store_.get(id));
  if (changed.is_activated() || activity(id).is_activating) {
    TRY(editable(id));  // gives the cause
  }
  changed.schedule.reset();
  TRY(store_.save(std::move(changed)));
  return {};
}

draft_result<std::string> draft_service::schedule_import(import_request const& request,
                                                         draft_schedule const& how) {
  auto const lock = std::lock_guard{edit_mutex_};
  auto id = TRY(store_.add_import(request, how));
  timer_.ring();
  return id;
}

// Of two for the same time, the older.
shared_draft draft_service::next_scheduled() const {
  auto next = shared_draft{};
  for (auto const& each : store_.list()) {
    if (each->schedule && (!next || each->schedule->at <= next->schedule->at)) {
      next = each;
    }
  }
  return next;
}

draft_result<void> draft_service::activate_due() {
  auto lock = std::unique_lock{edit_mutex_};
  auto const due = next_scheduled();
  if (!due || due->schedule->at > time_.now()) {
    return {};
  }
  auto failure = std::optional<draft_error>{};
  try {
    auto const tried = activate_locked(due, *due->schedule, lock, std::nullopt);
    auto const outcome =
        tried ? draft_result<activation_outcome>{*tried} : std::unexpected{tried.error()};
    if (outcome && outcome->version) {
      spdlog::info("the scheduled draft {} was activated as catalog version {}", due->id,
                   std::to_underlying(outcome->version->number));
      return {};
    }
    failure = outcome ? error_of(*outcome) : outcome.error();
  } catch (std::system_error const& error) {
    failure = unexpected_error(refusal_for(cause_of(error)), error);
  } catch (std::exception const& error) {
    failure = unexpected_error(refusal_code::catalog_invalid, error);
  }
  auto const now = time_.now();
  if (failing_.first != due->id) {
    failing_ = {due->id, now};
  }
  auto const may_pass =
      may_succeed_later(failure->why.code) && now - failing_.second < kActivationRetryTime;
  if (may_pass || is_stopping_ || close_if_activated(*due)) {
    return std::unexpected{*failure};
  }
  spdlog::error("the scheduled draft {} was not activated ({}): {}", due->id,
                row_of(failure->why.code).wire_code, failure->cause_en);
  auto changed = *due;
  changed.schedule.reset();
  changed.failure = failure_json(*failure, "activation", now);
  TRY(store_.save(std::move(changed)));
  failing_ = {};
  return {};
}

milliseconds draft_service::on_timer() {
  feeds_.drop_stale();
  auto const next = next_scheduled();
  if (!next || is_in_doubt(time_)) {
    return milliseconds::max();
  }
  auto const wait = std::max(next->schedule->at, retry_at_.load()) - time_.now();
  if (wait > milliseconds{0} || is_due_queued_.exchange(true)) {
    return wait > milliseconds{0} ? wait : milliseconds::max();
  }
  auto const is_queued = versions_.run([this] {
    auto const retry_later = [this](std::string_view cause) {
      spdlog::error("a scheduled draft could not be activated, and is tried again: {}", cause);
      retry_at_ = time_.now() + kActivationRetryWait;
    };
    try {
      if (auto const done = activate_due(); !done) retry_later(done.error().cause_en);
    } catch (std::exception const& error) {
      retry_later(error.what());
    }
    is_due_queued_ = false;
    timer_.ring();
  });
  if (!is_queued) {
    is_due_queued_ = false;
  }
  return milliseconds::max();
}

}  // namespace chepiao
