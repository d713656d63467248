#pragma once

#include <cstddef>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "cli/agent/handed_task.h"
#include "platform/text/json_members.h"

namespace chepiao::agent {

// What stands for {name} in commands: the task's parameters, and
//   own_office  the terminal's
//   tag         names the task in a remark: T-17
//   day         of `date`: 25NOV
//   count       how many passengers
//   n           which one it is, in a step for each of them; their name, idNo ... besides
//   places      of the passengers among the names on the last screen: 1/3
// {contact|AGENCY} is AGENCY when there is none.
class command_words {
 public:
  // The task outlives it.
  command_words(handed_task const&, std::string_view own_office);

  void learn(std::string const& name, std::string value) { known_[name] = std::move(value); }
  // From here on it is about this one of a list, from 1.
  void turn_to(boost::json::value const& one, std::size_t number);
  void turn_back() { one_ = nullptr; }
  std::string param(std::string_view name) const {
    return std::string{string_at(task_.params, name)};
  }
  boost::json::array const& list(std::string_view name) const;

  // The command. Else the name of what is missing, or must not stand there: nothing that the task
  // says can begin another command.
  std::expected<std::string, std::string> fill(std::string_view pattern) const;

 private:
  std::optional<std::string> find(std::string const& name) const;

  handed_task const& task_;
  std::map<std::string, std::string> known_;
  boost::json::object const* one_ = nullptr;
};

// Latin letters in capitals, and a blank for the bar in "ZHANG/SAN".
std::string comparable_name(std::string_view);

}  // namespace chepiao::agent
