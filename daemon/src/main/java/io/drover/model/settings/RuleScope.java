package io.drover.model.settings;

/** What the VMs of a rule share, or do not share. Each constant contains those before it. */
public enum RuleScope {
    HOST,
    RACK,
    SITE
}
