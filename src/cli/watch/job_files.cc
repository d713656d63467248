#include "cli/watch/job_files.h"

#include <algorithm>
#include <stdexcept>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <boost/json.hpp>

#include "platform/text/ascii.h"

namespace chepiao::upstream {
namespace {

namespace json = boost::json;

[[noreturn]] void fail(std::string const& why) {
  throw std::runtime_error{why};
}

std::string toml_of(json::value const&);

std::string line_of(std::string_view key, json::value const& value) {
  auto const is_plain = [](char c) { return is_lower(c) || c == '_'; };
  if (key.empty() || !std::ranges::all_of(key, is_plain)) {
    fail(fmt::format("unknown setting '{}'", key));
  }
  return fmt::format("{} = {}", key, toml_of(value));
}

// Texts, numbers and lists are written alike in both.
std::string toml_of(json::value const& value) {
  auto parts = std::vector<std::string>{};
  if (auto const* const list = value.if_array(); list != nullptr) {
    for (auto const& each : *list) {
      parts.push_back(toml_of(each));
    }
    return fmt::format("[{}]", fmt::join(parts, ", "));
  }
  if (auto const* const object = value.if_object(); object != nullptr) {
    for (auto const& each : *object) {
      parts.push_back(line_of(each.key(), each.value()));
    }
    return fmt::format("{{ {} }}", fmt::join(parts, ", "));
  }
  return json::serialize(value);
}

}  // namespace

job_text text_of_job(wanted_journey const& job) {
  return {.name = job.name, .toml = text_of(job)};
}

job_text job_of_json(std::string_view text) {
  auto failed = json::error_code{};
  auto const read = json::parse(text, failed);
  if (failed || !read.is_object()) {
    fail("a job must be a JSON object");
  }
  auto const& job = read.get_object();
  auto const* const name = job.if_contains("name");
  if (name == nullptr || !name->is_string() || name->get_string().empty()) {
    fail("'name' is missing");
  }
  auto out = job_text{.name = std::string{name->get_string()}, .toml = "[[job]]\n"};
  for (auto const& each : job) {
    out.toml += line_of(each.key(), each.value()) + '\n';
  }
  return out;
}

std::filesystem::path job_files::add(job_text const& job, assistant_records& records) const {
  auto const jobs = read_watch_folder(entries_.folder()).journeys;
  if (std::ranges::find(jobs, job.name, &wanted_journey::name) == jobs.end()) {
    records.forget(job.name);  // before somebody looks for the new one
  }
  return entries_.add(job.name, job.toml);
}

}  // namespace chepiao::upstream
