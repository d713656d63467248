#include "cli/watch/job_files.h"

#include <algorithm>
#include <span>
#include <stdexcept>
#include <utility>
#include <vector>

#include <fmt/format.h>
#include <toml++/toml.h>
#include <boost/json.hpp>

#include "platform/text/ascii.h"

namespace chepiao::upstream {
namespace {

namespace json = boost::json;

constexpr auto kFileBytesMax = std::uint64_t{1} << 20U;

[[noreturn]] void fail(std::string const& why) {
  throw std::runtime_error{why};
}

std::string toml_of(json::value const&);

std::string line_of(std::string_view key, json::value const& value) {
  auto const is_plain = [](char c) { return is_lower(c) || c == '_'; };
  if (key.empty() || !std::ranges::all_of(key, is_plain)) {
    fail("'" + std::string{key} + "' is not known");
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

std::string content_of(std::filesystem::path const& file, io& files) {
  auto const bytes = files.read(file, kFileBytesMax);
  auto out = std::string{};
  for (auto const byte : bytes.value_or(std::vector<std::byte>{})) {
    out += static_cast<char>(byte);
  }
  return out;
}

void write(std::filesystem::path const& file, std::string const& text, io& files) {
  files.write_atomic(file, std::as_bytes(std::span{text}));
}

}  // namespace

job_text text_of_job(wanted_journey const& job) {
  return {.name = job.name, .toml = text_of(job)};
}

job_text job_of_json(std::string_view text) {
  auto failed = json::error_code{};
  auto const read = json::parse(text, failed);
  if (failed || !read.is_object()) {
    fail("a job is a JSON object");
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

void add_watch_file(std::filesystem::path const& file, std::string const& text, io& files) {
  if (std::filesystem::exists(file)) {
    fail(file.string() + " is there already");
  }
  std::filesystem::create_directories(file.parent_path());
  write(file, text, files);
  try {
    read_watch_folder(file.parent_path());
  } catch (std::exception const&) {
    files.remove(file);
    throw;
  }
}

// It is called as the job; names may be of any letters.
std::filesystem::path job_files::file_for(std::string const& name) const {
  auto stem = name;
  std::ranges::replace_if(
      stem, [](char c) { return c == '/' || c == '\\' || (c >= 0 && c < ' '); }, '_');
  return folder_ / ("job-" + stem + ".toml");
}

bool job_files::has_own_file(std::string const& name) const {
  auto const file = file_for(name);
  if (!std::filesystem::exists(file)) {
    return false;
  }
  try {
    auto const table = toml::parse(content_of(file, files_));
    auto const* const jobs = table["job"].as_array();
    return table.size() == 1 && jobs != nullptr && jobs->size() == 1 &&
           table["job"][0]["name"].value<std::string>() == name;
  } catch (toml::parse_error const&) {
    return false;
  }
}

std::filesystem::path job_files::own_file_of(std::string const& name) const {
  if (!has_own_file(name)) {
    fail("job '" + name + "' has no file of its own: change it where it stands");
  }
  return file_for(name);
}

std::filesystem::path job_files::add(job_text const& job, assistant_records& records) const {
  auto const jobs = read_watch_folder(folder_).journeys;
  if (std::ranges::find(jobs, job.name, &wanted_journey::name) == jobs.end()) {
    records.forget(job.name);  // before somebody looks for the new one
  }
  auto file = file_for(job.name);
  add_watch_file(file, job.toml, files_);
  return file;
}

void job_files::change(job_text const& job) const {
  auto const file = own_file_of(job.name);
  auto const before = content_of(file, files_);
  write(file, job.toml, files_);
  try {
    read_watch_folder(folder_);
  } catch (std::exception const&) {
    write(file, before, files_);
    throw;
  }
}

void job_files::remove(std::string const& name) const {
  files_.remove(own_file_of(name));
}

}  // namespace chepiao::upstream
