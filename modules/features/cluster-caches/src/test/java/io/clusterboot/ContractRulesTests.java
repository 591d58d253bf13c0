package io.clusterboot;

/** Holds the rules of the contract tests of this module. */
class ContractRulesTests extends AbstractContractRulesTests {

}
