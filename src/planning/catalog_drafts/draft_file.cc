#include "planning/catalog_drafts/draft_file.h"

#include <stdexcept>
#include <utility>

#include <boost/json.hpp>

#include "planning/catalog_drafts/collection.h"
#include "planning/catalog_drafts/field_reader.h"
#include "planning/catalog_versions/version_info.h"

namespace chepiao {
namespace {

constexpr auto kDraftFormat = 1;

boost::json::value stored_author(std::optional<account_id> account) {
  return account ? boost::json::value(std::to_underlying(*account)) : boost::json::value{};
}

std::optional<account_id> account_from(boost::json::value const& stored) {
  return stored.is_null() ? std::nullopt
                          : std::optional{account_id{stored.to_number<std::uint64_t>()}};
}

instant instant_from(boost::json::value const& stored) {
  return parse_rfc3339(stored.as_string()).value();
}

boost::json::value stored_feed(std::optional<draft_feed> const& feed) {
  if (!feed) {
    return nullptr;
  }
  return boost::json::object{
      {"folder", feed->folder},
      {"format", name_of(feed->format)},
      {"encoding", feed->encoding},
      {"uploaded_onto", std::to_underlying(feed->uploaded_onto)},
      {"report", feed->report},
      {"replaces_all", feed->replaces_all},
      {"keeps_terms", feed->keeps_terms},
      {"preset", feed->preset},
      {"agencies",
       feed->agencies ? boost::json::value(texts_json(*feed->agencies)) : boost::json::value{}},
      {"discards_edits", feed->discards_edits}};
}

std::optional<draft_feed> feed_from(boost::json::value const& stored) {
  if (stored.is_null()) {
    return std::nullopt;
  }
  auto const& in = stored.as_object();
  auto out = draft_feed{
      .folder = text_in(in, "folder"),
      .format = feed_format_named(text_in(in, "format")).value(),
      .encoding = text_in(in, "encoding"),
      .uploaded_onto = catalog_version{in.at("uploaded_onto").to_number<std::uint32_t>()},
      .report = in.at("report").as_object(),
      .replaces_all = in.contains("replaces_all") && in.at("replaces_all").as_bool(),
      .keeps_terms = in.contains("keeps_terms") && in.at("keeps_terms").as_bool(),
      .preset = text_in(in, "preset"),
      .discards_edits = in.contains("discards_edits") && in.at("discards_edits").as_bool()};
  if (in.contains("agencies") && !in.at("agencies").is_null()) {
    out.agencies = texts_in(in, "agencies");
  }
  // The folder is removed with the draft.
  if (out.folder.empty() || out.folder.find_first_not_of("0123456789abcdef") != std::string::npos) {
    throw std::runtime_error{"the folder of its feed has a wrong name"};
  }
  return out;
}

}  // namespace

std::string encode_draft(draft const& d) {
  auto out = boost::json::object{{"format", kDraftFormat},
                                 {"id", d.id},
                                 {"name", d.name},
                                 {"comment", d.comment},
                                 {"author", stored_author(d.author)},
                                 {"created_at", to_rfc3339_utc(d.created_at)},
                                 {"updated_at", to_rfc3339_utc(d.updated_at)},
                                 {"revision", d.revision},
                                 {"feed", stored_feed(d.feed)},
                                 {"upload", stored_feed(d.upload)},
                                 {"activated_as", std::to_underlying(d.activated_as)},
                                 {"failure", d.failure},
                                 {"fetched_digest", d.fetched_digest},
                                 {"applied_in_part", d.applied_in_part}};
  if (d.schedule) {
    out["schedule"] = boost::json::object{{"at", to_rfc3339_utc(d.schedule->at)},
                                          {"comment", d.schedule->comment},
                                          {"on_conflict", name_of(d.schedule->on_conflict)},
                                          {"author", stored_author(d.schedule->author)},
                                          {"accepted", texts_json(names_of(d.schedule->accepted))}};
  }
  auto& edits = out["edits"].emplace_array();
  for (auto const& [name, edit] : d.edits) {
    edits.emplace_back(boost::json::object{{"collection", name.first},
                                           {"key", texts_json(name.second)},
                                           {"value", edit.value},
                                           {"base_tag", edit.base_tag}});
  }
  return boost::json::serialize(out);
}

draft decode_draft(std::string_view text) {
  auto const parsed = boost::json::parse(text);
  auto const& in = parsed.as_object();
  if (in.at("format") != kDraftFormat) {
    throw std::runtime_error{"it was written by a later release"};
  }
  auto out =
      draft{.id = text_in(in, "id"),
            .name = text_in(in, "name"),
            .comment = text_in(in, "comment"),
            .author = account_from(in.at("author")),
            .created_at = instant_from(in.at("created_at")),
            .updated_at = instant_from(in.at("updated_at")),
            .revision = in.at("revision").as_int64(),
            .feed = feed_from(in.at("feed")),
            .upload = feed_from(in.at("upload")),
            .activated_as = catalog_version{in.at("activated_as").to_number<std::uint32_t>()},
            .failure = in.at("failure").as_object(),
            .fetched_digest = in.contains("fetched_digest") ? text_in(in, "fetched_digest") : ""};
  if (auto const* const part = in.if_contains("applied_in_part")) {
    out.applied_in_part = part->as_object();
  }
  if (auto const* const stored = in.if_contains("schedule")) {
    auto const& schedule = stored->as_object();
    out.schedule = {.at = instant_from(schedule.at("at")),
                    .comment = text_in(schedule, "comment"),
                    .on_conflict = conflict_policy_named(text_in(schedule, "on_conflict")).value(),
                    .author = account_from(schedule.at("author"))};
    if (schedule.contains("accepted")) {
      out.schedule->accepted = risks_named(texts_in(schedule, "accepted")).value();
    }
  }
  for (auto const& stored : in.at("edits").as_array()) {
    auto const& edit = stored.as_object();
    auto name = std::pair{text_in(edit, "collection"), texts_in(edit, "key")};
    auto const of = find_collection(name.first);
    if (!of || (*of)->is.key_fields.size() != name.second.size()) {
      throw std::runtime_error{"an edit has a wrong key"};
    }
    out.edits[std::move(name)] = {text_in(edit, "value"), text_in(edit, "base_tag")};
  }
  return out;
}

}  // namespace chepiao
