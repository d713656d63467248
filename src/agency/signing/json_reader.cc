#include "agency/signing/json_reader.h"

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include <boost/json/basic_parser_impl.hpp>

#include "agency/signing/json_string.h"
#include "agency/signing/parameters.h"

namespace chepiao::signing {
namespace {

namespace json = boost::json;

// Writes each value as it is signed while it is being read. Numbers never become numbers.
class canonical_writer {
 public:
  static constexpr auto max_object_size = std::size_t{4096};
  static constexpr auto max_array_size = std::size_t{65'536};
  static constexpr auto max_key_size = std::size_t{1024};
  static constexpr auto max_string_size = kBodyMax;

  parameters take() { return std::move(top_); }
  std::optional<std::string> const& repeated() const { return repeated_; }

  bool on_document_begin(json::error_code&) { return true; }
  bool on_document_end(json::error_code&) { return true; }
  bool on_object_begin(json::error_code&) {
    open_.push_back({.is_object = true});
    return true;
  }
  bool on_object_end(std::size_t, json::error_code& error) {
    auto done = std::move(open_.back());
    open_.pop_back();
    if (open_.empty()) {
      top_ = std::move(done.members);
      return true;
    }
    auto text = std::string{"{"};
    for (auto const& [name, value] : done.members) {
      text += text.size() == 1 ? "" : ",";
      text += json_string(name) + ":" + value;
    }
    return add(text + "}", error);
  }
  bool on_array_begin(json::error_code& error) {
    if (open_.empty()) {
      return fail(error);
    }
    open_.push_back({.is_object = false});
    return true;
  }
  bool on_array_end(std::size_t, json::error_code& error) {
    auto const done = std::move(open_.back());
    open_.pop_back();
    return add("[" + done.elements + "]", error);
  }

  bool on_key_part(json::string_view part, std::size_t, json::error_code&) { return keep(part); }
  bool on_key(json::string_view rest, std::size_t, json::error_code&) {
    keep(rest);
    open_.back().name = std::exchange(pending_, {});
    return true;
  }
  bool on_string_part(json::string_view part, std::size_t, json::error_code&) { return keep(part); }
  bool on_string(json::string_view rest, std::size_t, json::error_code& error) {
    keep(rest);
    auto const text = std::exchange(pending_, {});
    return add(open_.size() == 1 ? text : json_string(text), error);
  }
  bool on_number_part(json::string_view part, json::error_code&) { return keep(part); }
  bool on_int64(std::int64_t, json::string_view rest, json::error_code& e) {
    return number(rest, e);
  }
  bool on_uint64(std::uint64_t, json::string_view rest, json::error_code& e) {
    return number(rest, e);
  }
  bool on_double(double, json::string_view rest, json::error_code& e) { return number(rest, e); }
  bool on_bool(bool value, json::error_code& error) { return add(value ? "true" : "false", error); }
  bool on_null(json::error_code& error) { return add(open_.size() == 1 ? "" : "null", error); }
  bool on_comment_part(json::string_view, json::error_code&) { return true; }
  bool on_comment(json::string_view, json::error_code&) { return true; }

 private:
  struct container {
    bool is_object = false;
    std::string name = {};      // of the member that is being read
    parameters members = {};    // of an object
    std::string elements = {};  // of an array, with commas
  };

  static bool fail(json::error_code& error) {
    error = json::error::syntax;
    return false;
  }
  bool keep(json::string_view part) {
    pending_.append(part.data(), part.size());
    return true;
  }
  bool number(json::string_view rest, json::error_code& error) {
    keep(rest);
    return add(std::exchange(pending_, {}), error);
  }
  bool add(std::string text, json::error_code& error) {
    if (open_.empty()) {  // the body is no object
      return fail(error);
    }
    auto& into = open_.back();
    if (!into.is_object) {
      into.elements += (into.elements.empty() ? "" : ",") + text;
      return true;
    }
    if (!into.members.emplace(into.name, std::move(text)).second) {
      repeated_ = into.name;
      return fail(error);
    }
    return true;
  }

  std::vector<container> open_;
  std::string pending_;  // pieces of a text or number
  parameters top_;
  std::optional<std::string> repeated_;
};

bool is_name(std::string_view text) {
  constexpr auto kLetters =
      std::string_view{"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-."};
  return !text.empty() && text.size() <= kNameMax &&
         text.find_first_not_of(kLetters) == std::string_view::npos;
}

}  // namespace

result<parameters> read_json(std::string_view object) {
  return read_json_of_depth(object, kDepthMax);
}

result<parameters> read_json_of_depth(std::string_view object, std::size_t depth_max) {
  if (object.size() > kBodyMax) {
    return refuse(refusal_code::body_too_large);
  }
  auto options = json::parse_options{};
  options.max_depth = depth_max;
  auto parser = json::basic_parser<canonical_writer>{options};
  auto error = json::error_code{};
  auto const read = parser.write_some(false, object.data(), object.size(), error);
  if (auto const& name = parser.handler().repeated()) {
    return refuse(refusal_code::invalid_field, is_name(*name) ? *name : "");
  }
  if (error || read != object.size()) {
    return refuse(refusal_code::malformed_json);
  }
  auto out = parser.handler().take();
  if (out.size() > kParametersMax) {
    return refuse(refusal_code::invalid_field);
  }
  for (auto const& [name, value] : out) {
    if (!is_name(name)) {
      return refuse(refusal_code::invalid_field);
    }
  }
  return out;
}

}  // namespace chepiao::signing
